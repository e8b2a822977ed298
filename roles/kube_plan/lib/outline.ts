import type { Outline } from 'tsplay/kit'
import type { Setting } from 'tsplay/roles/kube_state/lib/request.js'
import type { PlannedObject, Step, Summary } from './summary.js'
import { nodeList, objectLine, settingText, stepTexts } from './text.js'
import type { Turn } from './turns.js'

type Change = Outline['changes'][number]

/** More steps than this are merged into series, so that the question fits one screen. */
const maxSteps = 8

const markOf = ({ before, after }: Setting): Change['mark'] =>
  before === null ? '+' : after === null ? '-' : '~'

const objectMarks = { apply: '+', change: '~', delete: '-', forget: '~' } as const

const objectChange = (object: PlannedObject, isKnown: boolean): Change => ({
  mark: isKnown ? objectMarks[object.action] : '?',
  text: isKnown ? objectLine(object).replace(/^apply/, 'create') : objectLine(object),
  hosts: [],
  details: (object.keys ?? []).map(settingText),
})

/** Lists the removals under their hosts. The steps name only the nodes, which may have other names. */
function removals(turns: readonly Turn[]): Change[] {
  const leaving = turns.filter(({ action }) => action === 'leave')
  if (leaving.length === 0) return []
  const details = leaving.flatMap(({ host, node }) => (host === node ? [] : `${host} is the node ${node}`))
  return [{ mark: '-', text: 'remove from the cluster', hosts: leaving.map(({ host }) => host), details }]
}

const nodesOf = (steps: readonly Step[], ...actions: Step['action'][]): string[] =>
  steps.flatMap(({ action, nodes }) => (actions.includes(action) ? nodes : []))

/** Returns the results of tasks that the plan has already described. */
function coversOf({ steps, settings, objects = [] }: Summary): Outline['covers'] {
  const isMarked = ({ name }: Setting): boolean => /^(label |annotation |taints$|cordoned$)/.test(name)
  const ofSteps = [
    ' assert: Report the steps as a change',
    ' k8s_node: (drain|cordon|uncordon|delete) node ',
    ' k8s_node: label node \\S+: tsplay\\.dev/\\S+$',
    ' k8s_wait: ',
    '^kube_reboot reboot: ',
    '_distribution \\w+: Remove the nodes from the cluster',
    '^kube_remove (command|script|shell): ',
  ]
  return [
    { pattern: '^kube_node debug: Show the nodes$| kube_plan(_extras)?: ' },
    ...(objects.length > 0 ? [{ pattern: ' kube_objects: ' }] : []),
    ...(steps.length > 0 ? [{ pattern: ofSteps.join('|') }] : []),
    {
      pattern: '^kube_node k8s_node: (label|taint|annotate) node ',
      hosts: settings.filter(isMarked).flatMap(({ nodes }) => nodes),
    },
    { pattern: ' k3s_start: (re)?start ', hosts: nodesOf(steps, 'restart', 'start') },
    {
      pattern: '^(?!kube_kubeconfig |.* package: install |.*: Start the firewall|.* swap: )',
      hosts: nodesOf(steps, 'create', 'join'),
      counted_as: 'the files and settings of a new node',
    },
    { pattern: '', hosts: nodesOf(steps, 'wipe'), counted_as: 'the wipe' },
  ]
}

/**
 * Converts a plan into its part of the plan that `tsplay apply` shows.
 * @param answers whether the API has answered
 */
export function outlineOf(
  plan: Summary,
  turns: readonly Turn[],
  risks: readonly string[],
  answers: boolean,
): Outline {
  const { steps, settings, objects = [] } = plan
  const isKnown = answers || nodesOf(steps, 'create').length > 0
  const wiped = nodesOf(steps, 'wipe')
  const unread: Change = {
    mark: '?',
    text: 'labels, taints and objects: the API does not answer',
    hosts: [],
    details: [],
  }
  return {
    changes: [
      // The task that writes a file names it.
      ...settings
        .filter(({ name, before }) => before !== undefined || !name.startsWith('/'))
        .map((setting) => ({
          mark: markOf(setting),
          text: settingText(setting),
          hosts: [...setting.nodes],
          details: [],
        })),
      ...removals(turns),
      ...(isKnown || steps.length === 0 ? [] : [unread]),
      ...objects.map((object) => objectChange(object, isKnown)),
    ],
    steps: stepTexts(steps, maxSteps),
    warnings: plan.warnings.filter((warning) => !risks.includes(warning)),
    risks: [
      ...new Set(risks),
      ...(wiped.length > 0 ? [`the wipe deletes the data of Kubernetes on ${nodeList(wiped, true)}`] : []),
      ...objects.filter(({ loses }) => loses).map(objectLine),
    ],
    covers: coversOf(plan),
  }
}
