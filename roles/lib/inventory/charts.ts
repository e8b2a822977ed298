import type { Finding, Setting } from 'tsplay'
import { didYouMean, parseYamlStream } from 'tsplay/kit'
import { type Cluster, refusal, type Variable } from './cluster.js'
import { isInEffect } from './places.js'

type Node = NonNullable<Setting['syntax']>
type Mistake = Pick<Finding, 'message' | 'hint' | 'span'>

/** The names that Helm, its module and the HelmChart of k3s have for our keys. */
const synonyms: Readonly<Record<string, string>> = {
  ...{
    chart_version: 'version',
    chart_ref: 'chart',
    chart_repo_url: 'repo',
    repository: 'repo',
    repo_url: 'repo',
  },
  ...{
    release_namespace: 'namespace',
    targetNamespace: 'namespace',
    release_values: 'values',
    valuesContent: 'values',
  },
}

const entryOf = (node: Node | undefined, key: string) =>
  node?.kind === 'mapping' ? node.entries.findLast((entry) => entry.key === key) : undefined

/** Returns what is known of a value without evaluating its templates and secrets. */
function writtenValue(node: Node | undefined): unknown {
  if (node?.kind === 'sequence') return node.items.map(writtenValue)
  if (node?.kind === 'mapping')
    return Object.fromEntries(node.entries.map(({ key, value }) => [key, writtenValue(value)]))
  return node?.mark === 'vault' || /\{[{%]|<%/.test(String(node?.value)) ? undefined : node?.value
}

export const knownValue = (setting: Setting): unknown => setting.value ?? writtenValue(setting.syntax)

function lineOf(node: Node | undefined, line: number): Finding['span'] {
  if (node?.kind !== 'scalar') return node?.span
  const { file, start, end } = node.span
  const lines = file.text.slice(start, end).trimEnd().split('\n')
  if (!lines[0]!.startsWith('|') || lines.length < 2) return node.span
  const at = start + lines.slice(0, Math.min(line, lines.length - 1)).join('\n').length + 1
  return { file, start: at, end: at + 1 }
}

function valuesMistakes(subject: string, given: unknown, node: Node | undefined): Mistake[] {
  try {
    const documents =
      typeof given === 'string'
        ? parseYamlStream('', given, (text) => (/^(|~|null)$/.test(text) ? null : text)).map(
            ({ value }) => value,
          )
        : [given]
    if (documents.every((values) => !values || (typeof values === 'object' && !Array.isArray(values))))
      return []
    return [
      {
        message: `${subject} must be a mapping, or YAML text with one`,
        hint: 'write key: value',
        span: node?.span,
      },
    ]
  } catch (error) {
    const line = Number((error as Error).message.split(':')[1])
    const hint = /^ *\t/m.test(String(given))
      ? 'indent with spaces, not with tabs'
      : 'check the indentation, the quotes and the brackets'
    return [
      {
        message: `${subject} are not valid YAML, in line ${line} of their text`,
        hint,
        span: lineOf(node, line),
      },
    ]
  }
}

function chartMistakes(
  chart: Readonly<Record<string, unknown>>,
  node: Node | undefined,
  keys: readonly string[],
  ownNames: ReadonlySet<unknown>,
): Mistake[] {
  const subject = typeof chart.name === 'string' ? `the chart ${chart.name}` : 'a chart'
  const unknown = Object.keys(chart)
    .filter((key) => !keys.includes(key) && !ownNames.has(key))
    .map((key): Mistake => {
      const [guess, span] = [
        Object.hasOwn(synonyms, key) ? synonyms[key] : didYouMean(key, keys),
        entryOf(node, key)?.keySpan,
      ]
      return {
        message: `${subject} has the unknown key '${key}'`,
        hint: guess
          ? `did you mean '${guess}'?`
          : `the keys are ${keys.join(', ')}. List your own in tsplay_own_names`,
        span: span && { ...span, isPublic: true },
      }
    })
  const version = entryOf(node, 'version')?.value
  const isAltered =
    version?.kind === 'scalar' && typeof version.value === 'number' && String(version.value) !== version.raw
  return [
    ...unknown,
    ...(isAltered
      ? [
          {
            message: `YAML reads the version of ${subject} as the number ${version.value}`,
            hint: `write version: "${version.raw}"`,
            span: { ...version.span, isPublic: true as const },
          },
        ]
      : []),
    ...valuesMistakes(`the values of ${subject}`, chart.values, entryOf(node, 'values')?.value),
  ]
}

function mistakesOf(setting: Setting, { name, option }: Variable, { run }: Cluster): Mistake[] {
  if (name === 'k3s_traefik_values')
    return typeof setting.value === 'string' && setting.value !== 'false'
      ? valuesMistakes('the values of Traefik', setting.value, setting.syntax)
      : []
  if (name !== 'cluster_charts') return []
  const [charts, { syntax }] = [knownValue(setting), setting]
  return (Array.isArray(charts) ? charts : []).flatMap((chart, at) =>
    typeof chart === 'object' && chart
      ? chartMistakes(
          chart,
          syntax?.kind === 'sequence' ? syntax.items[at] : undefined,
          Object.keys(option.options ?? {}),
          run.ownNames,
        )
      : [],
  )
}

/** Checks the items of `cluster_charts`, and Traefik's values. Only a run that applies them stops. */
export const chartFindings = (setting: Setting, variable: Variable, cluster: Cluster): Finding[] =>
  mistakesOf(setting, variable, cluster).map(({ message, hint, span }) => {
    const stops = cluster.appliesAddons && isInEffect(setting, variable, cluster)
    return { ...refusal(setting, message, hint), span, severity: stops ? 'error' : 'warning' }
  })
