import { dirname, relative } from 'node:path'
import { pure } from 'tsplay'
import {
  existsSync,
  joinWords,
  markInput,
  markVolatile,
  type Problem,
  readdirSync,
  readStoredFile,
  refusal,
  sha256,
  statSync,
  withCode,
  wrongSetting,
} from 'tsplay/kit'
import { kubeInventoryPath } from 'tsplay/roles/kube_common/functions/paths.js'
import type { LoopResult } from 'tsplay/roles/lib/cluster/types.js'
import type { KubeObject } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { objectsIn, parseManifest } from 'tsplay/roles/lib/objects/input/manifest.js'
import { inlineOrigin, originOf } from 'tsplay/roles/lib/objects/input/origin.js'
import { knownTags } from 'tsplay/roles/lib/objects/input/scalars.js'
import { ignoredFields, type Source } from 'tsplay/roles/lib/objects/input/source.js'
import { isEncrypted } from 'tsplay/roles/lib/objects/secrets/ciphertext.js'
import { kubeIsInitialized } from './record.js'

/** An item of `cluster_manifests`. */
export interface ManifestSource {
  readonly file?: string
  readonly url?: string
  readonly sha256?: string
  readonly objects?: readonly KubeObject[]
  readonly namespace?: string
  readonly state?: Source['state']
  readonly ignore_fields?: Source['ignore_fields']
  /** The file or directory that the inventory names. */
  readonly origin?: string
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

const keys = ['file', 'url', 'sha256', 'objects', 'namespace', 'state', 'ignore_fields', 'origin']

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
          !ignoredFields.optional().safeParse(item.ignore_fields).success ||
          !['present', 'initial', 'absent', 'unmanaged', undefined].includes(item.state)
        )
      })
      .map((item) => JSON.stringify({ ...item, origin: undefined })),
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
    // An absolute path may depend on the checkout.
    const origin = originOf(
      item.file.startsWith('/') ? relative(inventoryDir ?? '.', path).replace(/^(\.\.\/)+/, '') : item.file,
    )
    if (!existsSync(path) || !statSync(path).isDirectory()) return { ...item, origin }
    markInput(path)
    const names = readdirSync(path).filter(
      (name) => /\.(ya?ml|json)$|^Kustomization$/.test(name) && !statSync(`${path}/${name}`).isDirectory(),
    )
    if (names.length === 0) return { ...item, origin }
    return names.sort().map((name) => ({ ...item, origin, file: `${path}/${name}` }))
  })
}

/** Returns the problems of the files of `cluster_manifests` that need no parsing. */
export const kubeManifestProblems = (
  sources: readonly ManifestSource[],
  playbookDir: string,
  inventoryDir?: string,
): Problem[] =>
  sources.flatMap(({ file, state, origin = '' }) => {
    if (typeof file !== 'string' || state === 'unmanaged') return []
    markVolatile()
    const path = kubeInventoryPath(file, playbookDir, inventoryDir)
    const place = { setting: 'cluster_manifests', path: [origin] }
    const advice = 'Correct the path. It starts in the directory of the inventory'
    if (!existsSync(path)) return wrongSetting(place, `${path}: the file does not exist`, advice)
    if (statSync(path).isDirectory())
      return wrongSetting(place, `the directory ${path} has no .yaml, .yml or .json file`, advice)
    // Flux has a kind of this name.
    if (
      !/\/(kustomization\.ya?ml|Kustomization)$/.test(path) ||
      /^apiVersion:(?!.*kustomize\.config)/m.test(readStoredFile(path))
    )
      return []
    const directory = relative('.', dirname(path)) || dirname(path)
    return wrongSetting(place, `${origin} is for kustomize, which tsplay does not run`, {
      text: 'Render it, and list the new file in its place',
      lines: [`kubectl kustomize ${joinWords([directory])} > ${joinWords([`${directory}.rendered.yaml`])}`],
    })
  })

/** The last text of each manifest, and its objects. A plan and its run then parse it once. */
const parsed = new Map<string, { readonly text: string; readonly objects: KubeObject[] }>()

function parseOnce(label: string, text: string): KubeObject[] {
  if (parsed.get(label)?.text !== text)
    parsed.set(label, { text, objects: parseManifest(label, text, knownTags) })
  return parsed.get(label)!.objects
}

/** Parses the manifests into objects. A source that cannot be parsed has an `error`, and an encrypted one its `ciphertext`. */
export const k3sManifests = pure(
  ({
    k3s_addons_sources: sources,
    k3s_addons_texts: texts,
  }: {
    k3s_addons_sources: readonly ManifestSource[]
    k3s_addons_texts: readonly string[]
  }): Source[] =>
    sources.map(
      ({ file, url, objects, namespace = 'default', state = 'present', origin, ignore_fields }, at) => {
        const [label, text] = [file ?? url ?? inlineOrigin, texts[at] ?? '']
        const source = {
          label,
          namespace,
          state,
          origin: origin ?? originOf(label),
          ...(ignore_fields && { ignore_fields }),
        }
        // The record knows the objects of an unmanaged file.
        const isNeeded = state !== 'unmanaged'
        try {
          if (objects)
            return { ...source, objects: objects.flatMap((object) => objectsIn(object, () => label)) }
          if (isEncrypted(label, text))
            return { ...source, objects: [], ...(isNeeded && { ciphertext: text }) }
          return {
            ...source,
            objects: parseOnce(label, text),
            file: isNeeded && state !== 'initial' && text.trim() === '' ? 'empty' : 'read',
          }
        } catch (error) {
          return { ...source, objects: [], ...((isNeeded || objects) && { error: (error as Error).message }) }
        }
      },
    ),
)

/** An installed `initial` manifest may have failed to download. */
const downloads = (fetched: LoopResult<ManifestSource> | undefined) =>
  (fetched?.results ?? []).filter((result) => (Object(result).status ?? 200) === 200)

/** Returns a problem for each manifest that is needed, and could not be downloaded. */
export const kubeFailedDownloads = pure((fetched: LoopResult<ManifestSource>, record?: string | null) =>
  (fetched.results ?? [])
    .filter((result) => !downloads(fetched).includes(result) && !kubeIsInitialized(result.item, record))
    .map(({ item }) =>
      withCode(
        'objects-failed',
        refusal(`${originOf(item.url!)} cannot be downloaded, so this run changes no object or chart`, {
          text: 'Correct the URL in cluster_manifests, or wait until it answers. Then apply the objects',
          command: 'addons',
        }),
      ),
    ),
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
  sources.map(({ file, url, state }) => {
    if (file !== undefined) {
      const path = kubeInventoryPath(file, dir, inventoryDir)
      const isGone = state === 'unmanaged' && !statSync(path, { throwIfNoEntry: false })?.isFile()
      return isGone ? '' : readStoredFile(path)
    }
    return downloads(fetched).find(({ item }) => item.url === url)?.content ?? ''
  })

/** Returns the URLs of downloads with a checksum mismatch. */
export const k3sAlteredManifests = pure(
  ({ k3s_addons_fetched: fetched }: { k3s_addons_fetched?: LoopResult<ManifestSource> }) =>
    downloads(fetched)
      .filter(
        ({ item, content }) => item.sha256 !== undefined && sha256(content) !== item.sha256.toLowerCase(),
      )
      .map(({ item }) => item.url),
)
