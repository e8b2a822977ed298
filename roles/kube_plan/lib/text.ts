import type { Setting } from 'tsplay/roles/kube_state/lib/request.js'
import type { Summary } from './summary.js'

const verbs: Readonly<Record<string, string>> = {
  create: 'create the cluster on',
  snapshot: 'save the data on',
  update: 'update the packages of',
  wait: 'wait for',
  leave: 'remove',
  unknown: 'perhaps restart',
}

const settingText = ({ name, before, after }: Setting): string =>
  before === undefined ? `${name} changes` : `${name}: ${before ?? '(not set)'} → ${after ?? '(not set)'}`

function settingLines({ settings }: Summary): string[] {
  const byNodes = new Map<string, string[]>()
  for (const setting of settings) {
    const nodes = setting.nodes.join(', ')
    byNodes.set(nodes, [...(byNodes.get(nodes) ?? []), `  ${settingText(setting)}`])
  }
  return [...byNodes].flatMap(([nodes, lines]) => [`Settings of ${nodes}`, ...lines])
}

function stepLines({ steps }: Summary): string[] {
  if (steps.length === 0) return ['No node joins, restarts or leaves.']
  const lines = steps.map(
    ({ action, nodes, note }, at) =>
      `  ${at + 1}. ${verbs[action] ?? action} ${nodes.join(', ')}${action === 'leave' ? ' from the cluster' : ''}${note ? ` (${note})` : ''}`,
  )
  return ['Steps', ...lines]
}

export const planLines = (plan: Summary): string[] => [
  ...(plan.failed.length > 0 ? [`Incomplete: the check failed on ${plan.failed.join(', ')}.`] : []),
  ...settingLines(plan),
  ...stepLines(plan),
  ...(plan.warnings.length > 0 ? ['Warnings', ...plan.warnings.map((text) => `  ${text}`)] : []),
]
