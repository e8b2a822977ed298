import { parseYamlStream } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { parseManifest } from '../input/manifest.js'
import { valuesOf } from '../input/scalars.js'
import { isCrd } from '../kinds.js'
import { type ChartFiles, unpackChart } from './archive.js'
import { mergeValues, type Values, valueAt } from './values.js'

interface Dependency {
  readonly name: string
  readonly alias?: string
  readonly condition?: string
  readonly tags?: readonly string[]
}

export interface ChartMetadata {
  readonly name: string
  readonly version: string
  readonly dependencies: readonly Dependency[]
}

/** @throws Error */
export function metadataOf(files: ChartFiles): ChartMetadata {
  const read = (path: string): Partial<ChartMetadata> =>
    Object(parseYamlStream(path, String(files.get(path) ?? ''), (text) => text)[0]?.value)
  const { name, version, dependencies } = { ...read('requirements.yaml'), ...read('Chart.yaml') }
  if (!name || !version) throw new Error('its Chart.yaml needs a name and a version')
  return { name, version, dependencies: Array.isArray(dependencies) ? dependencies : [] }
}

function subchartsOf(files: ChartFiles): ChartFiles[] {
  return [...files].flatMap(([path, content]) => {
    if (/^charts\/[^/_.][^/]*\.tgz$/.test(path)) return [unpackChart(content)]
    const [, root] = /^(charts\/[^/_.][^/]*\/)Chart\.yaml$/.exec(path) ?? []
    if (root === undefined) return []
    const inner = [...files].filter(([each]) => each.startsWith(root))
    return [new Map(inner.map(([each, bytes]) => [each.slice(root.length), bytes]))]
  })
}

export function missingDependencies(files: ChartFiles): string[] {
  const present = subchartsOf(files).map((chart) => metadataOf(chart).name)
  return metadataOf(files).dependencies.flatMap(({ name }) => (present.includes(name) ? [] : name))
}

/** The first condition that is set decides. Without one, the tags do. */
function isEnabled({ condition = '', tags = [] }: Dependency, values: Values): boolean {
  const switches = (paths: readonly string[][]): boolean[] =>
    paths.map((path) => valueAt(values, path)).filter((value) => typeof value === 'boolean')
  const ofTags = switches([...tags].map((tag) => ['tags', tag]))
  return (
    switches(condition.split(',').map((path) => path.trim().split('.')))[0] ??
    (ofTags.length === 0 || ofTags.includes(true))
  )
}

export const isCrdFile = (path: string): boolean => /^crds\/.*\.(ya?ml|json)$/i.test(path)

const defaultsOf = (files: ChartFiles): Values =>
  valuesOf('values.yaml', String(files.get('values.yaml') ?? ''))

/** Returns the CRDs in `crds/` of a chart, and of the subcharts that its values enable. @throws Error */
export function crdsOf(files: ChartFiles, given: Values): KubeObject[] {
  const own = [...files].flatMap(([path, content]) =>
    isCrdFile(path) ? parseManifest(path, String(content)) : [],
  )
  const subcharts = subchartsOf(files)
  const values = subcharts.length > 0 ? mergeValues(defaultsOf(files), given) : {}
  const inner = subcharts.flatMap((chart) => {
    const { name } = metadataOf(chart)
    const listed = metadataOf(files).dependencies.filter((each) => each.name === name)
    return (listed.length > 0 ? listed : [{ name }]).flatMap((dependency: Dependency) => {
      const key = dependency.alias ?? name
      const all = mergeValues({ [key]: defaultsOf(chart) }, values)
      return isEnabled(dependency, all)
        ? crdsOf(chart, { ...Object(all[key]), tags: all.tags, global: all.global })
        : []
    })
  })
  return [...own.filter(isCrd), ...inner].filter(
    ({ metadata }, at, all) => all.findIndex((crd) => crd.metadata.name === metadata.name) === at,
  )
}

export const readsCluster = (files: ChartFiles): boolean =>
  [...files].some(
    ([path, content]) =>
      path.startsWith('templates/') && /\b(lookup|Capabilities|tpl)\b/.test(String(content)),
  ) || subchartsOf(files).some(readsCluster)

export const mentions = (files: ChartFiles, text: string): boolean =>
  [...files.values()].some((content) => content.includes(text)) ||
  subchartsOf(files).some((chart) => mentions(chart, text))
