import { pure } from 'tsplay'
import { existsSync, markInput, markVolatile, readdirSync, readFile, sha256, statSync } from 'tsplay/kit'
import { kubeInventoryPath } from 'tsplay/roles/kube_cluster/functions/paths.js'
import type { LoopResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { objectsIn, parseManifest } from '../lib/input/manifest.js'
import type { Source } from '../lib/input/source.js'

/** An item of `cluster_manifests`. */
export interface ManifestSource {
  readonly file?: string
  readonly url?: string
  readonly sha256?: string
  readonly objects?: readonly KubeObject[]
  readonly namespace?: string
  readonly state?: Source['state']
}

/** Normalizes each item of cluster_manifests to a mapping with `file`, `url` or `objects`. */
export const k3sManifestSources = pure(
  ({
    cluster_manifests: given,
  }: {
    cluster_manifests: readonly (string | KubeObject | ManifestSource)[] | null
  }): ManifestSource[] =>
    (given ?? []).map((item) => {
      if (typeof item === 'string') return /^https?:\/\//.test(item) ? { url: item } : { file: item }
      return 'apiVersion' in item ? { objects: [item] } : item
    }),
)

const keys = ['file', 'url', 'sha256', 'objects', 'namespace', 'state']

/** Returns the invalid items of cluster_manifests. */
export const k3sUnclearManifests = pure(
  ({ k3s_addons_sources: sources }: { k3s_addons_sources: readonly ManifestSource[] }) =>
    sources
      .filter((item) => {
        const origins = [item.file, item.url, item.objects].filter((origin) => origin !== undefined)
        const isKnown = Object.keys(item).every((key) => keys.includes(key))
        return (
          origins.length !== 1 ||
          !isKnown ||
          !['present', 'absent', 'unmanaged', undefined].includes(item.state)
        )
      })
      .map((item) => JSON.stringify(item)),
)

/** Replaces each directory by its manifests. Like kubectl, it reads no subdirectories. */
export function kubeExpandDirectories(
  sources: readonly ManifestSource[],
  playbookDir: string,
  inventoryDir?: string,
): ManifestSource[] {
  return sources.flatMap((item) => {
    if (typeof item.file !== 'string') return item
    markVolatile()
    const path = kubeInventoryPath(item.file, playbookDir, inventoryDir)
    if (!existsSync(path) || !statSync(path).isDirectory()) return item
    markInput(path)
    const names = readdirSync(path).filter(
      (name) => /\.(ya?ml|json)$/.test(name) && !statSync(`${path}/${name}`).isDirectory(),
    )
    if (names.length === 0)
      throw new Error(`cluster_manifests: the directory ${path} has no .yaml, .yml or .json file`)
    return names.sort().map((name) => ({ ...item, file: `${path}/${name}` }))
  })
}

/** Parses the manifests into objects. */
export const k3sManifests = pure(
  ({
    k3s_addons_sources: sources,
    k3s_addons_texts: texts,
  }: {
    k3s_addons_sources: readonly ManifestSource[]
    k3s_addons_texts: readonly string[]
  }): Source[] =>
    sources.map(({ file, url, objects, namespace = 'default', state = 'present' }, at) => {
      const [label, text] = [file ?? url ?? 'cluster_manifests', texts[at] ?? '']
      if (objects)
        return {
          label,
          namespace,
          state,
          objects: objects.flatMap((object) => objectsIn(object, () => label)),
        }
      return {
        label,
        namespace,
        state,
        objects: parseManifest(label, text),
        file: text.trim() === '' ? 'empty' : 'read',
      }
    }),
)

/** Returns the content of each manifest that is a local file or a download. */
export const k3sManifestTexts = ({
  k3s_addons_sources: sources,
  playbook_dir: dir,
  inventory_dir: inventoryDir = dir,
  k3s_addons_fetched: fetched,
}: {
  k3s_addons_sources: readonly ManifestSource[]
  playbook_dir: string
  inventory_dir?: string
  k3s_addons_fetched?: LoopResult<ManifestSource>
}) =>
  sources.map(({ file, url }) => {
    if (file !== undefined) return readFile(kubeInventoryPath(file, dir, inventoryDir))
    return (fetched?.results ?? []).find(({ item }) => item.url === url)?.content ?? ''
  })

/** Returns the URLs of downloads with a checksum mismatch. */
export const k3sAlteredManifests = pure(
  ({ k3s_addons_fetched: fetched }: { k3s_addons_fetched?: LoopResult<ManifestSource> }) =>
    (fetched?.results ?? [])
      .filter(
        ({ item, content }) => item.sha256 !== undefined && sha256(content) !== item.sha256.toLowerCase(),
      )
      .map(({ item }) => item.url),
)
