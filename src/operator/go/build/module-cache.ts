/**
 * Overlays for libraries in the module cache. Each changed module gets a `replace` directive that points into a link to
 * the cache (link.ts). The directives are part of the overlay too: go.mod and the cache stay as they are.
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join, relative, sep } from 'node:path'
import { UserError } from '../../../trial/index.ts'
import { type GoTool, lastWords } from './go-tool.ts'
import { isBeneath, linkTo } from './link.ts'

interface Module {
  /** `k8s.io/api@v0.35.0` */
  readonly id: string
  readonly folder: string
  /** Its go.mod among the downloads. Go makes one for a module that has none. */
  readonly goMod: string
}

const FORMAT = '{{with .Module}}{{.Path}}@{{.Version}}\t{{.Dir}}\t{{.GoMod}}{{end}}'

export class LinkedModules {
  readonly #go: GoTool
  readonly #modules: readonly Module[]
  readonly #link: string

  private constructor(go: GoTool, modules: readonly Module[]) {
    this.#go = go
    this.#modules = modules
    this.#link = linkTo(go.moduleCache, go.buildCache)
  }

  /** @param words - flags of `go list`, and the main package */
  static async of(go: GoTool, words: readonly string[]): Promise<LinkedModules> {
    const { output } = await go.run(['list', '-e', '-deps', `-f=${FORMAT}`, ...words], { system: 'linux' })
    const modules = [...new Set(output.split('\n'))].map((line) => {
      const [id = '', folder = '', goMod = ''] = line.split('\t')
      return { id, folder, goMod }
    })
    const cached = modules.filter(({ folder }) => isBeneath(folder, go.moduleCache))
    return new LinkedModules(go, cached)
  }

  /** Moves the changed files of cached modules to their linked paths, and adds the files that make Go read them there. */
  async overlayOf(changed: ReadonlyMap<string, string>): Promise<ReadonlyMap<string, string>> {
    const paths = [...changed.keys()]
    const modules = this.#modules.filter(({ folder }) => paths.some((path) => isBeneath(path, folder)))
    if (modules.length === 0) return changed
    const files = new Map([...changed].map(([path, text]) => [this.#linked(path), text]))
    // A folder that replaces a module needs a go.mod.
    for (const { folder, goMod } of modules)
      if (!existsSync(join(folder, 'go.mod')))
        files.set(join(this.#linked(folder), 'go.mod'), readFileSync(goMod, 'utf8'))
    // The directives of a workspace win over those of its modules, and one with a version wins over one without.
    const { workFile, modFile } = this.#go
    const [kind, file] = workFile === undefined ? ['mod', modFile] : ['work', workFile]
    const drops = modules.map(({ id }) => `-dropreplace=${id}`)
    const { isDone, output, errors } = await this.#go.run([kind, 'edit', '-print', ...drops, file])
    if (!isDone) throw new UserError({ what: lastWords(errors), where: file, mend: 'try it with: go mod vendor' })
    // `go work edit -replace` would take the @ in a folder's name for the start of a version.
    const directives = modules.map(
      ({ id, folder }) => `replace ${id.replace('@', ' ')} => ${JSON.stringify(this.#linked(folder))}\n`,
    )
    return files.set(file, output + directives.join(''))
  }

  /** Puts the paths of the module cache back into errors. Go prints a path relative to its folder if that is shorter. */
  unlinked(errors: string): string {
    const cache = this.#go.moduleCache + sep
    const shortened = new RegExp(`\\S*${basename(this.#link)}[\\\\/]`, 'g')
    return errors.replaceAll(this.#link + sep, () => cache).replaceAll(shortened, () => cache)
  }

  #linked(path: string): string {
    const cache = this.#go.moduleCache
    return isBeneath(path, cache) ? join(this.#link, relative(cache, path)) : path
  }
}
