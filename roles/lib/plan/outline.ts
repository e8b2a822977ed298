import type { Outline, OutlineChange, OutlineInput } from 'tsplay/kit'
import { coversOf, nodesOf } from './covers.js'
import { machinesOf, nodeChanges } from './machines.js'
import { objectChanges, objectLosses } from './objects.js'
import type { Plan } from './plan.js'
import type { Recorded, Summary } from './summary.js'
import { nodeList, nodeSettingText, seriesOf, seriesText } from './text.js'
import type { Turn } from './turns.js'

export interface OutlineSource extends Pick<Plan, 'risks' | 'estimates' | 'answers' | 'converges' | 'names'> {
  readonly distribution: string
  readonly servers?: readonly string[] | undefined
  readonly turns: readonly Turn[]
  /** The steps of the summary, with their phases. */
  readonly steps: readonly Recorded[]
  /** The hosts whose labels and taints are among the settings. */
  readonly marked: string[]
  /** Set outside check mode. That plan needs no approval, so only the steps name the new nodes. */
  readonly isRunning?: boolean
  /** What the user has set for a new cluster. */
  readonly ownSettings: readonly OutlineChange[]
}

/** More steps than this are merged into series, so that the question fits one screen. */
const maxSteps = 8

type NameOf = (host: string) => string

function stepsOf({ steps, distribution }: OutlineSource, nameOf: NameOf): Outline['steps'] {
  const single = seriesOf(steps, false)
  return (single.length > maxSteps ? seriesOf(steps) : single).map((series) => {
    const { action, note, steps: merged } = series
    // A removal, and its drain, have the names of nodes already.
    const nodes = merged[0]!.phase === 'leave' ? series.nodes : series.nodes.map(nameOf)
    // A node whose restart is no longer needed may still get new files.
    const proof = action === 'restart' ? ('name' as const) : ('change' as const)
    return {
      text:
        action === 'wipe'
          ? `uninstall ${distribution} on ${nodeList(nodes, true)}${note ? ` (${note})` : ''}`
          : seriesText({ ...series, nodes }),
      turns: merged.flatMap((step) =>
        step.nodes.map((subject) => ({ phase: step.phase ?? action, subject, proof })),
      ),
    }
  })
}

const settingChanges = ({ settings }: Summary): OutlineChange[] =>
  settings
    // The task that writes a file names it.
    .filter(({ name, before }) => before !== undefined || !name.startsWith('/'))
    .map((setting) => ({
      action: setting.before === null ? 'create' : setting.after === null ? 'delete' : 'change',
      text: nodeSettingText(setting),
      hosts: [...setting.nodes],
    }))

const unread: OutlineChange = {
  action: 'unknown',
  text: 'labels, taints and objects: the API server is unreachable',
}

/** Converts a plan into its part of the plan that `tsplay apply` shows. */
export function outlineOf(plan: Summary, source: OutlineSource): OutlineInput {
  const { steps, objects = [] } = plan
  const { turns, risks } = source
  const machines = machinesOf(source.names, turns, steps)
  const nameOf: NameOf = (host) => machines.names[host] ?? host
  const isKnown = source.answers || nodesOf(steps, 'create').length > 0
  const upgraded = Object.keys(machines.verbs).filter((host) => machines.verbs[host] === 'upgrade')
  const wiped = nodesOf(steps, 'wipe').map(nameOf)
  return {
    changes: [
      ...(source.isRunning ? [] : nodeChanges(machines, turns, source.servers)),
      ...source.ownSettings,
      ...settingChanges(plan),
      ...(isKnown || steps.length === 0 || !source.converges ? [] : [unread]),
      // The objects of a restore are volumes, which it has found on the hosts.
      ...objectChanges(objects, isKnown || nodesOf(steps, 'restore').length > 0),
    ],
    machines,
    steps: stepsOf(source, nameOf),
    warnings: [...plan.warnings],
    risks: [
      ...new Set(risks),
      ...(wiped.length > 0 ? [`all Kubernetes data on ${nodeList(wiped, true)} is deleted`] : []),
      ...objectLosses(objects),
    ],
    estimates: [...new Set(source.estimates)],
    skipped: [...(plan.skipped ?? [])],
    covers: coversOf(plan, source.marked, upgraded),
  }
}
