import type { Change } from 'tsplay'
import { deletion } from 'tsplay/kit'
import { patchWords } from './api/change.js'
import { isSystemTaint } from './api/fields.js'
import type { NodeInfo } from './node.js'
import { changesNode, type NodeArgs, type NodeState } from './node-args.js'

/** One kubectl call that changes a node: a description and the arguments. */
export interface NodeStep {
  readonly description: string
  readonly words: readonly string[]
  /** True for a drain, which a disruption budget can block. */
  readonly drains?: true
}

/** Plans the changes to a node. If the node is missing and must be changed, the plan lists it under `requires`. */
export function planNode(args: NodeArgs, { node, pods }: NodeState): Change<readonly NodeStep[]> | undefined {
  const { name } = args
  if (node === null) {
    if (args.state === 'absent' || !changesNode(args)) return undefined
    return { summary: [`change node ${name}`], requires: [`node:${name}`], data: [] }
  }
  const [drains, taints, patch] = [drainSteps(args, node, pods), taintSteps(args, node), patchOf(args, node)]
  const isDeleted = args.state === 'absent'
  const steps: NodeStep[] = [
    ...drains,
    ...taints,
    // The patch follows, so that an annotation can record the other steps.
    ...patch.steps,
    ...(isDeleted
      ? [{ description: `delete node ${name}`, words: ['delete', 'node', name, '--wait=true'] }]
      : []),
  ]
  if (steps.length === 0) return undefined
  const textsOf = (some: readonly NodeStep[]) => some.map(({ description }) => description)
  return {
    summary: [
      ...[...textsOf(drains), ...patch.cordon, ...patch.labels, ...textsOf(taints), ...patch.annotations],
      ...(isDeleted ? [deletion(`node ${name}`, 'delete')] : []),
    ],
    differences: [difference(args, node, pods)],
    data: steps,
  }
}

function drainSteps({ name, drain }: NodeArgs, node: NodeInfo, pods: readonly string[]): NodeStep[] {
  if (!drain || (node.unschedulable && pods.length === 0)) return []
  const words = ['drain', name, `--timeout=${Math.ceil(drain.timeout)}s`]
  if (drain.ignore_daemonsets) words.push('--ignore-daemonsets')
  if (drain.delete_emptydir_data) words.push('--delete-emptydir-data')
  if (drain.force) words.push('--force')
  if (drain.disable_eviction) words.push('--disable-eviction')
  if (drain.pod_selector) words.push(`--pod-selector=${drain.pod_selector}`)
  if (drain.skip_wait_for_delete_timeout !== undefined)
    words.push(`--skip-wait-for-delete-timeout=${drain.skip_wait_for_delete_timeout}`)
  if (drain.grace_period !== undefined) words.push(`--grace-period=${drain.grace_period}`)
  return [
    {
      description: `drain node ${name} (${pods.length} ${pods.length === 1 ? 'pod' : 'pods'})`,
      words,
      drains: true,
    },
  ]
}

type Values = Readonly<Record<string, string | null>>
type CurrentValues = Readonly<Record<string, string>>

const valueAt = (found: CurrentValues, key: string) =>
  Object.hasOwn(found, key) ? (found[key] ?? null) : null

/** Returns the keys whose current value differs from the requested value. */
function changedKeys(wanted: Values, found: CurrentValues): string[] {
  return Object.keys(wanted).filter((key) => valueAt(found, key) !== wanted[key])
}

/** Plans one patch for the cordon, the labels and the annotations, and describes each of these. */
function patchOf(args: NodeArgs, node: NodeInfo) {
  const { name, drain, schedulable } = args
  const togglesCordon = !drain && schedulable === node.unschedulable
  const [labels, annotations] = [
    changedKeys(args.labels, node.labels),
    changedKeys(args.annotations, node.annotations),
  ]
  const labelWords = labels.map((key) =>
    args.labels[key] === null ? `${key}-` : `${key}=${args.labels[key]}`,
  )
  const texts = {
    cordon: togglesCordon ? [`${schedulable ? 'uncordon' : 'cordon'} node ${name}`] : [],
    labels: labels.length > 0 ? [`label node ${name}: ${labelWords.join(' ')}`] : [],
    // The values of annotations can be very long, so only the diff shows them.
    annotations: annotations.length > 0 ? [`annotate node ${name}: ${annotations.join(' ')}`] : [],
  }
  const only = (keys: readonly string[], values: Values) =>
    keys.length > 0 ? Object.fromEntries(keys.map((key) => [key, values[key]])) : undefined
  const changes = {
    metadata: { labels: only(labels, args.labels), annotations: only(annotations, args.annotations) },
    ...(togglesCordon && { spec: { unschedulable: schedulable ? null : true } }),
  }
  const description = Object.values(texts).flat().join(', and ')
  return {
    ...texts,
    steps: description ? [{ description, words: patchWords('nodes', { names: [name] }, changes) }] : [],
  }
}

function taintSteps({ name, taints }: NodeArgs, node: NodeInfo): NodeStep[] {
  if (taints === undefined) return []
  const normalized = taints.map((taint) => taint.replace('=:', ':'))
  const withoutValue = (taint: string) => taint.replace(/=[^:]*/, '')
  const extra = node.taints.filter(
    (taint) =>
      !isSystemTaint(taint) && !normalized.some((want) => withoutValue(want) === withoutValue(taint)),
  )
  const words = [
    ...extra.map((taint) => `${withoutValue(taint)}-`),
    ...normalized.filter((taint) => !node.taints.includes(taint)),
  ]
  if (words.length === 0) return []
  return [
    {
      description: `taint node ${name}: ${words.join(' ')}`,
      words: ['taint', 'node', name, '--overwrite', ...words],
    },
  ]
}

function difference(args: NodeArgs, node: NodeInfo, pods: readonly string[]) {
  const subject = `node ${node.name}`
  const currentText = describeNode({
    unschedulable: node.unschedulable,
    labels: pick(args.labels, node.labels),
    annotations: pick(args.annotations, node.annotations),
    taints: node.taints,
  })
  const before = currentText + (args.drain ? lines('pod', pods) : '')
  if (args.state === 'absent') return { subject, before, after: '' }
  const { drain, schedulable = !node.unschedulable, labels, annotations } = args
  const taints = args.taints ? [...node.taints.filter(isSystemTaint), ...args.taints] : node.taints
  return {
    subject,
    before,
    after: describeNode({ unschedulable: drain !== undefined || !schedulable, labels, annotations, taints }),
  }
}

/** Returns the current values of the requested keys. */
function pick(wanted: Values, found: CurrentValues): Values {
  return Object.fromEntries(Object.keys(wanted).map((key) => [key, valueAt(found, key)]))
}

const lines = (word: string, values: readonly string[]) => values.map((one) => `${word} ${one}\n`).join('')
const pairs = (values: Values) =>
  Object.entries(values).flatMap(([key, value]) => (value === null ? [] : [`${key}=${value}`]))

function describeNode(node: {
  readonly unschedulable: boolean
  readonly labels: Values
  readonly annotations: Values
  readonly taints: readonly string[]
}): string {
  const schedule = node.unschedulable ? 'cordoned\n' : 'schedulable\n'
  const values = lines('label', pairs(node.labels)) + lines('annotation', pairs(node.annotations))
  return schedule + values + lines('taint', node.taints)
}
