import { hostList } from 'tsplay/kit'
import type { Setting } from '../state/request.js'
import type { PlannedObject, Step, Summary } from './summary.js'

const verbs: Readonly<Record<string, string>> = {
  create: 'create the cluster on',
  snapshot: 'save the data on',
  update: 'update the packages of',
  wait: 'wait for',
  leave: 'remove',
  wipe: 'uninstall Kubernetes on',
  unknown: 'perhaps restart',
}

export const actionText = (action: Step['action'], drains = false): string =>
  `${drains ? 'drain and ' : ''}${verbs[action] ?? action}`

/** More steps are merged into series. The JSON output has all of them. */
const maxSteps = 16

/** @param isWhole whether every node must be named, at least in a range */
export const nodeList = (nodes: readonly string[], isWhole = false): string =>
  hostList(nodes, { noun: 'node', isWhole, isOrdered: true })

export const settingText = ({ name, before, after }: Setting): string =>
  before === undefined ? `${name} changes` : `${name}: ${before ?? '(not set)'} → ${after ?? '(not set)'}`

/** The JSON of a plan keeps the former name of the version. */
export const nodeSettingText = (setting: Setting): string =>
  settingText(setting.name === 'release' ? { ...setting, name: 'version' } : setting)

function settingLines({ settings }: Summary): string[] {
  return [...Map.groupBy(settings, ({ nodes }) => nodes.join(' ')).values()].flatMap((same) => [
    `Settings of ${nodeList(same[0]!.nodes)}`,
    ...same.map((setting) => `  ${nodeSettingText(setting)}`),
  ])
}

/** Consecutive steps that differ only in their nodes. */
export interface Series<S extends Step = Step> extends Step {
  readonly steps: readonly S[]
  readonly drains?: boolean
  /** The number of nodes in each batch. */
  readonly sizes: readonly number[]
}

/** Merges each drain with the step that follows it, and then equal batches. A larger batch begins a new series. */
export function seriesOf<S extends Step>(steps: readonly S[], mergesBatches = true): Series<S>[] {
  const all: Series<S>[] = []
  const drainsNext = (at: number): boolean =>
    steps[at]?.action === 'drain' && String(steps[at].nodes) === String(steps[at + 1]?.nodes)
  for (const [at, step] of steps.entries()) {
    if (drainsNext(at)) continue
    const [last, drains, size] = [all.at(-1), drainsNext(at - 1), step.nodes.length]
    if (
      mergesBatches &&
      last?.action === step.action &&
      last.note === step.note &&
      last.drains === drains &&
      size <= last.sizes[0]!
    )
      all[all.length - 1] = {
        ...last,
        steps: [...last.steps, step],
        nodes: [...last.nodes, ...step.nodes],
        sizes: [...last.sizes, size],
      }
    else all.push({ ...step, steps: [step], drains, sizes: [size] })
  }
  return all
}

export function seriesText({ action, nodes, note, drains, sizes }: Series): string {
  const list = nodeList(nodes, action === 'leave' || action === 'wipe')
  const pace = sizes[0] === 1 ? ', one at a time' : `, in ${sizes.length} batches of up to ${sizes[0]}`
  return [
    `${actionText(action, drains)} ${list}`,
    action === 'leave' ? ' from the cluster' : '',
    sizes.length > 1 ? pace : '',
    note ? ` (${note})` : '',
  ].join('')
}

/** Formats the steps. More than `limit` are merged into series. */
export const stepTexts = (steps: readonly Step[], limit: number): string[] =>
  (steps.length > limit ? seriesOf(steps) : steps.map((step) => ({ ...step, steps: [step], sizes: [] }))).map(
    seriesText,
  )

function stepLines({ steps }: Summary): string[] {
  if (steps.length === 0) return ['No node joins, restarts or leaves.']
  return ['Steps', ...stepTexts(steps, maxSteps).map((text, at) => `  ${at + 1}. ${text}`)]
}

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : []

export const objectLine = ({ action, name, note }: PlannedObject): string =>
  `${action} ${name}${note ? ` (${note})` : ''}`

export const planLines = (plan: Summary): string[] => [
  ...(plan.failed.length > 0 ? [`Incomplete: the check failed on ${plan.failed.join(', ')}.`] : []),
  ...settingLines(plan),
  ...stepLines(plan),
  ...section('Objects', (plan.objects ?? []).map(objectLine)),
  ...section('Warnings', plan.warnings),
]
