/** The origin of a scenario that was made of a user's manifests. Commands use it to run a kept failure with today's files. */
export interface ManifestOrigin {
  /** Files and folders, from the folder in which the command or test ran. Empty for manifests that were given as text. */
  readonly paths: readonly string[]
  /** The overlay or chart, if the paths hold several. */
  readonly set?: string
  /** The files were read as they are, without kustomize and Helm, as tests read them. Default: as `check` reads them. */
  readonly asIs?: true
  readonly flags?: ManifestFlags
  /** The ids of the objects that came from the files, such as `Deployment/shop/web`. A scenario may have others too. */
  readonly objects: readonly string[]
  /** A hash of those objects. */
  readonly objectsHash: string
  /** A hash of the cluster and the programs that came with them. */
  readonly clusterHash: string
}

/** The flags that change what is read from the manifests. */
export interface ManifestFlags {
  readonly values?: readonly string[]
  readonly nodes?: readonly string[]
  readonly cluster?: string
  readonly top?: string
  readonly kubernetes?: string
  readonly proxyMode?: string
}
