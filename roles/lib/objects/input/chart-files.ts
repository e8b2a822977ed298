import {
  existsSync,
  markInput,
  markVolatile,
  readFileSync,
  readStoredFile,
  sha256,
  statSync,
} from 'tsplay/kit'
import type { Chart } from '../../cluster/types.js'
import { packChart, unpackChart } from '../chart/archive.js'
import { metadataOf, missingDependencies } from '../chart/contents.js'
import { readChartDirectory } from '../chart/directory.js'
import { mergeValues } from '../chart/values.js'
import { isEncrypted } from '../secrets/ciphertext.js'
import { valuesOf } from './scalars.js'
import type { ValuesLayer } from './source.js'
import { parseValuesFile } from './values-file.js'

/** An item of `cluster_charts`. */
export interface ChartItem extends Chart {
  readonly values_files?: readonly string[] | string
  /** Replaces `values` and `values_files` if one of them is encrypted. */
  readonly values_layers?: readonly ValuesLayer[]
  readonly username?: string
  readonly password?: string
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

function readValuesFile(name: string, locate: Locate): ValuesLayer {
  if (!existsSync(locate(name))) throw new Error(`its values file ${locate(name)} does not exist`)
  const text = readStoredFile(locate(name))
  return isEncrypted(name, text) ? { name, ciphertext: text } : { values: parseValuesFile(name, text) }
}

const ownValues = ({ values }: ChartItem): ValuesLayer =>
  typeof values === 'string' && isEncrypted('values', values)
    ? { name: 'values', ciphertext: values }
    : { values: valuesOf('values', values) }

function withValuesFiles(chart: ChartItem, locate: Locate): ChartItem {
  const ofFiles = [chart.values_files ?? []].flat().map((name) => readValuesFile(name, locate))
  const layers = [...ofFiles, ownValues(chart)]
  const digests = [sha256(JSON.stringify(ofFiles))]
  if (!layers.every((layer) => 'values' in layer))
    return { ...chart, values: undefined, values_layers: layers, digests }
  if (ofFiles.length === 0) return chart
  return { ...chart, values: layers.map(({ values }) => values).reduce(mergeValues), digests }
}

/** Helm reads the defaults of a chart itself. */
function packDirectory(path: string): Buffer {
  const files = readChartDirectory(path)
  for (const [name, content] of files)
    if (/^(charts\/[^/]+\/)*values\.yaml$/.test(name) && isEncrypted(name, String(content)))
      throw new Error(`Helm cannot decrypt its ${name}. Move the encrypted values to a file of values_files`)
  return packChart(files)
}

/** Flux writes an OCI chart as a repository and a name. Helm takes it only as one URL. */
function withOciUrl(item: ChartItem): ChartItem {
  const { repo, ...rest } = item
  const { name, chart = name } = item
  if (!repo?.startsWith('oci://')) return item
  return { ...rest, chart: chart.includes('://') ? chart : `${repo.replace(/\/+$/, '')}/${chart}` }
}

function readArchive(path: string): Buffer | undefined {
  markVolatile()
  if (existsSync(`${path}/Chart.yaml`)) return packDirectory(path)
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

function checkLogin({ username, password, repo, chart, spec }: ChartItem): void {
  if (username === undefined && password === undefined) return
  if (!username || !password) throw new Error('a login needs both username and password')
  if (!repo && !chart?.startsWith('oci://'))
    throw new Error('a login needs a repo, or a chart that begins with oci://')
  const own = Object.keys(spec ?? {}).find((key) => key === 'authSecret' || key === 'dockerRegistrySecret')
  if (own) throw new Error(`it has both a login and spec.${own}: remove one of them`)
}

/** Reads the files that an item names. @throws Error */
export function withChartFiles(item: ChartItem, locate: Locate, isK3s: boolean): ChartItem {
  if (item.state === 'unmanaged') return item
  checkLogin(item)
  return withContent(withValuesFiles(withOciUrl(item), locate), locate, isK3s)
}
