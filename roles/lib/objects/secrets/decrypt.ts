import { ModuleFailure } from 'tsplay'
import { type Decryption, type Problem, secretsIn, wrongSetting } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { mergeValues, scalarsOf, type Values } from '../chart/values.js'
import { parseManifest } from '../input/manifest.js'
import { originOf } from '../input/origin.js'
import type { RequestArgs } from '../input/request.js'
import { knownTags } from '../input/scalars.js'
import type { Source, ValuesLayer } from '../input/source.js'
import { parseValuesFile, valuesText } from '../input/values-file.js'
import { chartSpec } from '../kinds.js'
import { withLoginSecret } from './chart-secrets.js'
import { type Decrypted, decryptText } from './ciphertext.js'
import { withChartSecrets } from './recognized.js'

type HostChart = RequestArgs['charts'][number]

function decryptValues(layers: readonly ValuesLayer[], decryption: Decryption): Decrypted<Values> {
  const all = layers.map((layer) =>
    'values' in layer
      ? { data: layer.values, secrets: [] }
      : decryptText(layer.name, layer.ciphertext, parseValuesFile, decryption),
  )
  return {
    data: all.map(({ data }) => data).reduce(mergeValues),
    secrets: all.flatMap(({ secrets }) => secrets),
  }
}

const decodedData = (objects: readonly KubeObject[], secrets: readonly string[]): string[] =>
  objects
    .flatMap(({ kind, data }) => (kind === 'Secret' ? scalarsOf(data) : []))
    .filter((encoded) => secrets.includes(encoded))
    .map((encoded) => Buffer.from(encoded, 'base64').toString())

function decryptSource(
  { ciphertext, values_layers: layers, ...source }: Source,
  decryption: Decryption,
): Source {
  if (layers) {
    const { data, secrets } = decryptValues(layers, decryption)
    const [chart] = source.objects as [KubeObject]
    const objects = [{ ...chart, spec: { ...chartSpec(chart), valuesContent: valuesText(data) } }]
    return { ...source, objects, secrets }
  }
  if (ciphertext === undefined) return source
  let isEmpty = false
  const parse = (name: string, text: string): KubeObject[] => {
    isEmpty = text.trim() === ''
    return parseManifest(name, text, knownTags)
  }
  const { data: objects, secrets } = decryptText(originOf(source.label), ciphertext, parse, decryption)
  return {
    ...source,
    objects,
    file: isEmpty ? 'empty' : 'read',
    secrets: [...secrets, ...decodedData(objects, secrets)],
  }
}

function withLogin({ login, ...source }: Source): Source {
  if (!login) return source
  const { chart, secret } = withLoginSecret(source.objects[0]!, login)
  return { ...source, objects: [chart], chart_secrets: [...(source.chart_secrets ?? []), secret] }
}

function decryptChart({ values_layers: layers, ...chart }: HostChart, decryption: Decryption): HostChart {
  if (!layers) return chart
  const { data, secrets } = decryptValues(layers, decryption)
  return { ...chart, release_values: data, secrets }
}

/** Returns the kinds, names and places that a plan shows. */
const namesIn = ({ sources, charts, namespaces }: RequestArgs): string =>
  scalarsOf([
    Object.keys(namespaces),
    charts.map(({ name, release_namespace }) => [name, release_namespace]),
    sources.map(({ origin, namespace, objects }) => [
      origin,
      namespace,
      objects.map((object) => {
        const { apiVersion, kind, metadata } = object
        return [apiVersion, kind, metadata.name, metadata.namespace, chartSpec(object).targetNamespace]
      }),
    ]),
  ]).join('\n')

/** Masking a part of a name would garble the plan, and reveal the secret. As in variable files, a port stays visible. */
function maskEverywhere(args: RequestArgs, decryption: Decryption): void {
  const secrets = [...args.sources, ...args.charts].flatMap((each) => each.secrets ?? [])
  if (secrets.length === 0) return
  const names = namesIn(args)
  const values = [...secrets, ...secretsIn('', secrets)].filter(
    (text) => !names.includes(text) && !/^\d{1,5}$/.test(text),
  )
  decryption.mask({ values, isFile: true })
}

/** For a run whose files have no keyring. */
const withoutKeys: Decryption = {
  open(name) {
    throw new Error(`${name} is encrypted, and this run cannot decrypt files`)
  },
  mask: () => undefined,
  variables: () => [],
}

/** Decrypts the manifests and values files. It does so in the module, so that no variable has their plain text. @throws ModuleFailure */
export function decryptRequest(args: RequestArgs, decryption = withoutKeys): RequestArgs {
  const passwords = [...args.sources, ...args.charts].flatMap(({ login }) => login?.password ?? [])
  decryption.mask({ values: passwords, isFile: false })
  const problems: Problem[] = []
  const attempt = <T>(setting: string, path: string[], decrypt: () => T): T[] => {
    try {
      return [decrypt()]
    } catch (error) {
      problems.push(wrongSetting({ setting, path }, (error as Error).message))
      return []
    }
  }
  const variables = decryption.variables()
  const sources = args.sources.flatMap((source) => {
    const decrypt = (): Source =>
      withChartSecrets(
        decryptSource(source, decryption),
        variables,
        args.k3s_release,
        Boolean(source.values_layers),
      )
    return source.origin === undefined && source.objects[0]
      ? attempt('cluster_charts', ['name', source.objects[0]!.metadata.name], decrypt)
      : attempt('cluster_manifests', [source.origin ?? ''], decrypt)
  })
  const charts = args.charts.flatMap((chart) =>
    attempt('cluster_charts', ['name', String(chart.name)], () => decryptChart(chart, decryption)),
  )
  if (problems.length > 0)
    throw new ModuleFailure(problems).coded('decryption').concluding('No object was changed')
  const decrypted = { ...args, sources: sources.map(withLogin), charts }
  maskEverywhere(decrypted, decryption)
  return decrypted
}
