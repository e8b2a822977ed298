import { existsSync, markInput, markVolatile, readFile, readFileSync, sha256, statSync } from 'tsplay/kit'
import type { Chart } from 'tsplay/roles/kube_cluster/lib/types.js'
import { packChart, unpackChart } from '../chart/archive.js'
import { metadataOf, missingDependencies } from '../chart/contents.js'
import { readChartDirectory } from '../chart/directory.js'
import { mergeValues, valuesOf } from '../chart/values.js'

/** An item of `cluster_charts`. */
export interface ChartItem extends Chart {
  readonly values_files?: readonly string[] | string
  readonly update_crds?: boolean
  /** The archive of a chart on the user's machine, in Base64. */
  readonly content?: string
  /** Digests of the files that were read for it. */
  readonly digests?: readonly string[]
}

/** k3s copies `chartContent` into a ConfigMap, which holds 1 MiB. */
const maxContent = 2 ** 20
const kibOf = (characters: number): number => Math.ceil((characters * 0.75) / 1024)

type Locate = (path: string) => string

function withValuesFiles(chart: ChartItem, locate: Locate): ChartItem {
  const paths = [chart.values_files ?? []].flat()
  const own = valuesOf('values', chart.values)
  if (paths.length === 0) return chart
  const ofFiles = paths.map((path) => {
    if (!existsSync(locate(path))) throw new Error(`its values file ${locate(path)} does not exist`)
    return valuesOf(path, readFile(locate(path)))
  })
  return {
    ...chart,
    values: [...ofFiles, own].reduce(mergeValues),
    digests: [sha256(JSON.stringify(ofFiles))],
  }
}

function readArchive(path: string): Buffer | undefined {
  markVolatile()
  if (existsSync(`${path}/Chart.yaml`)) return packChart(readChartDirectory(path))
  if (!/\.t(ar\.)?gz$/.test(path) || !existsSync(path) || !statSync(path).isFile()) return undefined
  markInput(path)
  return readFileSync(path)
}

function withContent(item: ChartItem, locate: Locate, isK3s: boolean): ChartItem {
  const {
    name,
    chart = name,
    repo,
    chartContent,
    jobImage,
  } = { ...item, ...item.spec } as ChartItem & Record<string, unknown>
  // A path may also be one in the Job's image, or on a server.
  if (repo || chartContent || jobImage || chart.includes('://') || (!isK3s && /^[/~]/.test(chart)))
    return item
  const archive = readArchive(locate(chart))
  if (!archive && isK3s && /^[./~]/.test(chart))
    throw new Error(`${locate(chart)} is neither a directory with a Chart.yaml nor a .tgz file`)
  if (!archive) return item
  const content = archive.toString('base64')
  const packed = { ...item, content, digests: [...(item.digests ?? []), sha256(content)] }
  // The Helm of the server checks the chart, unless the server has that path itself.
  if (!isK3s) return packed
  const files = unpackChart(archive)
  const missing = missingDependencies(files)
  if (missing.length > 0)
    throw new Error(`its charts/ lacks ${missing.join(', ')}. Run helm dependency build ${chart}`)
  if (content.length > maxContent)
    throw new Error(
      `it has ${kibOf(content.length)} KiB when packed, and k3s takes ${kibOf(maxContent)} KiB. List files in its .helmignore, or publish it in a repository`,
    )
  const metadata = metadataOf(files)
  return { ...packed, chart: metadata.name, version: metadata.version }
}

/** Reads the files that an item names. @throws Error */
export const withChartFiles = (item: ChartItem, locate: Locate, isK3s: boolean): ChartItem =>
  item.state === 'unmanaged' ? item : withContent(withValuesFiles(item, locate), locate, isK3s)
