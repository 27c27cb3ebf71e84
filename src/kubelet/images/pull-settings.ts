/**
 * The settings of a node for pulls of images. Models the fields of a KubeletConfiguration for pulls (k8s.io/kubelet config/v1beta1, v1.37) and
 * `image_pull_progress_timeout` of containerd. Bandwidths and the size of unknown images are our own.
 */
import { MINUTE, type Micros } from '../../kernel/index.ts'

export interface ImagePulls {
  /** One pull at a time. Default: true, unless `maxParallelImagePulls` is above 1. */
  readonly serializeImagePulls?: boolean
  /** The most pulls at a time, where they are not serial. Default: no limit. */
  readonly maxParallelImagePulls?: number
  /** Pulls that a node may begin in a second; further ones fail. 0: no limit. Default 5. */
  readonly registryPullQPS?: number
  /** Default 10. */
  readonly registryBurst?: number
  /** The pace at which a node downloads and unpacks, for all its pulls together. Default 50 MB a second. */
  readonly nodeBytesPerSecond?: number
  /** The pace at which a registry sends, to all nodes together. Default: no limit. */
  readonly registryBytesPerSecond?: number
  /** The size of images without `imageBytes` in `apps`. Default 100 MB. */
  readonly defaultImageBytes?: number
  /** A download fails when it has got no byte for so long. Default 5 min. */
  readonly imagePullProgressTimeoutMicros?: Micros
  /** The time limit of a download, as Docker has one. A download that exceeds it fails and begins anew. Default: no limit. */
  readonly pullTimeoutMicros?: Micros
  /** Private registries by host, each with the `user:password` that it accepts. Default: all are public. */
  readonly credentials?: Readonly<Record<string, string>>
}

export interface PullPlan {
  readonly mostAtOnce: number
  readonly perSecond: number
  readonly burst: number
  readonly nodeBytesPerSecond: number
  readonly registryBytesPerSecond: number
  readonly progressTimeoutMicros: Micros
  readonly timeoutMicros: Micros
  readonly credentials: ReadonlyMap<string, string>
}

/** The size of images of which nothing is known. */
export const DEFAULT_IMAGE_BYTES = 100_000_000
const UNLIMITED = Number.POSITIVE_INFINITY

export function pullPlan(settings: ImagePulls): PullPlan {
  const { maxParallelImagePulls: most, serializeImagePulls = (most ?? 1) === 1 } = settings
  return {
    mostAtOnce: serializeImagePulls ? 1 : (most ?? UNLIMITED),
    perSecond: settings.registryPullQPS ?? 5,
    burst: settings.registryBurst ?? 10,
    nodeBytesPerSecond: settings.nodeBytesPerSecond ?? 50_000_000,
    registryBytesPerSecond: settings.registryBytesPerSecond ?? UNLIMITED,
    progressTimeoutMicros: settings.imagePullProgressTimeoutMicros ?? 5 * MINUTE,
    timeoutMicros: settings.pullTimeoutMicros ?? UNLIMITED,
    credentials: new Map(Object.entries(settings.credentials ?? {})),
  }
}
