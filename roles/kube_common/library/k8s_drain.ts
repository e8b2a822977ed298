import { type Change, defineModule, ModuleFailure, z } from 'tsplay'
import { bool, int, nameList, type ResultFields, seconds } from 'tsplay/kit'
import { fullName } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import type { Node, Pod } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, getKind, kubectlFailure, runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import { clientOf, kubectlAliases, kubectlArgs } from 'tsplay/roles/lib/kubernetes/connection.js'
import { type Eviction, evict, planEviction } from 'tsplay/roles/lib/kubernetes/eviction.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

const deleteOptions = z.strictObject({
  force: bool.default(false).describe('Also remove pods without a controller. Nothing starts them again.'),
  ignore_daemonsets: bool
    .default(false)
    .describe('Leave pods of DaemonSets on the node. If false, they are an error.'),
  delete_emptydir_data: bool
    .default(false)
    .describe('Also remove pods with `emptyDir` volumes, whose data is lost.'),
  disable_eviction: bool
    .default(false)
    .describe('Delete pods instead of evicting them; this ignores PodDisruptionBudgets.'),
  terminate_grace_period: int.optional().describe('Grace period of each pod in seconds, instead of its own.'),
  wait_timeout: seconds
    .optional()
    .describe('Seconds to wait until the pods are gone; 0 has no limit. Default: do not wait.'),
  wait_sleep: seconds.default(2).describe('Seconds between two checks of `wait_timeout`.'),
})

const args = z.strictObject({
  name: nodeName.describe('Name of the node.'),
  state: z
    .enum(['cordon', 'drain', 'uncordon'])
    .default('drain')
    .describe('`drain` cordons the node and removes its pods.'),
  pod_selectors: nameList.default([]).describe('Remove only pods with these labels, such as `app!=storage`.'),
  delete_options: deleteOptions.default(deleteOptions.parse({})).describe('Which pods are removed, and how.'),
  ...kubectlArgs,
})

type Args = z.output<typeof args>

interface State {
  readonly exists: boolean
  /** Whether the node has to be cordoned or uncordoned. */
  readonly togglesCordon: boolean
  readonly eviction: Eviction
}

async function readPods(client: Client, args: Args): Promise<Pod[]> {
  const selectors = [
    `--field-selector=spec.nodeName=${args.name}`,
    `--selector=${args.pod_selectors.join(',')}`,
  ]
  return (await getKind<Pod>(client, ['pods', '--all-namespaces', ...selectors])) ?? []
}

const readEviction = async (client: Client, args: Args): Promise<Eviction> =>
  planEviction(args.state === 'drain' ? await readPods(client, args) : [], args.delete_options)

const cordonVerb = ({ state }: Args): string => (state === 'uncordon' ? 'uncordon' : 'cordon')

const drainError = ({ name }: Args, { obstacles }: Eviction): ModuleFailure =>
  new ModuleFailure(`cannot drain node ${name}: ${obstacles.join('; ')}`)

/** Builds the task result. `result` uses the wording of kubernetes.core, because playbooks match on it. */
function fieldsOf(args: Args, togglesCordon: boolean, { pods, warnings }: Eviction): ResultFields {
  const marked = `${togglesCordon ? '' : 'already '}marked ${args.state === 'uncordon' ? '' : 'un'}schedulable`
  return {
    result: `node ${args.name} ${marked}.${pods.length > 0 ? ` ${pods.length} Pod(s) deleted from node.` : ''}`,
    ...(warnings.length > 0 && { warnings }),
  }
}

/** Drains a node. Follows the interface of `kubernetes.core.k8s_drain`. */
export const k8sDrain = defineModule({
  name: 'k8s_drain',
  doc: {
    summary: 'Drain, cordon or uncordon a node',
    description:
      'Runs the `kubectl` of the host, or the one in k3s. An eviction that a PodDisruptionBudget refuses fails the task, and pods ' +
      'that outlast `wait_timeout` are only named in `warnings`. `k8s_node` retries evictions, and fails if pods remain.',
    examples: [
      '- name: Drain a node\n  k8s_drain:\n    name: agent-1\n    delete_options: { ignore_daemonsets: true, wait_timeout: 120 }',
    ],
  },
  args,
  aliases: { ...kubectlAliases, label_selectors: 'pod_selectors' },
  canOverlap: true,
  async probe(host, args: Args): Promise<State> {
    const client = clientOf(host, args)
    const [node] = (await getKind<Node>(client, ['node', args.name, '--ignore-not-found'])) ?? []
    const isCordoned = node?.spec?.unschedulable === true
    const togglesCordon = isCordoned === (args.state === 'uncordon')
    return { exists: node !== undefined, togglesCordon, eviction: await readEviction(client, args) }
  },
  diff(args, { exists, togglesCordon, eviction }): Change<boolean> | undefined {
    const { name } = args
    if (!exists) return { summary: [`${args.state} node ${name}`], requires: [`node:${name}`], data: true }
    if (eviction.obstacles.length > 0) throw drainError(args, eviction)
    const summary = [
      ...(togglesCordon ? [`${cordonVerb(args)} node ${name}`] : []),
      ...eviction.pods.map((pod) => `evict pod ${fullName(pod)}`),
    ]
    return summary.length === 0 ? undefined : { summary, data: togglesCordon }
  },
  async apply(host, args, { data: togglesCordon }) {
    const client = clientOf(host, args)
    if (togglesCordon) await setCordon(client, cordonVerb(args), args.name)
    // Read the pods again, because more may have been scheduled before the node was cordoned.
    const eviction = await readEviction(client, args)
    if (eviction.obstacles.length > 0) {
      if (togglesCordon) await setCordon(client, 'uncordon', args.name)
      throw drainError(args, eviction)
    }
    for (const [at, pod] of eviction.pods.entries()) {
      if (host.isInterrupted?.())
        throw new ModuleFailure([
          `interrupted; not evicted: ${eviction.pods.slice(at).map(fullName).join(', ')}`,
        ]).coded('interrupted')
      await evict(client, pod, args.delete_options)
    }
    const remaining = (await waitForRemoval(client, args, eviction.pods)).map(fullName)
    const timeoutWarnings =
      remaining.length > 0 ? [`timeout reached while pods were still running: ${remaining.join(', ')}`] : []
    return fieldsOf(args, togglesCordon, {
      ...eviction,
      warnings: [...eviction.warnings, ...timeoutWarnings],
    })
  },
  result: (args, { togglesCordon, eviction }) => fieldsOf(args, togglesCordon, eviction),
})

async function setCordon(client: Client, verb: string, node: string): Promise<void> {
  const completed = await runKubectl(client, [verb, node])
  if (completed.code !== 0) throw kubectlFailure(verb, completed)
}

/** Waits for the pods to terminate, and returns those that remain after `wait_timeout`. */
async function waitForRemoval(client: Client, args: Args, pods: readonly Pod[]): Promise<Pod[]> {
  const { wait_timeout: limit, wait_sleep } = args.delete_options
  if (limit === undefined || pods.length === 0) return []
  const evicted = new Set(pods.map(({ metadata }) => metadata.uid))
  const read = async () => (await readPods(client, args)).filter(({ metadata }) => evicted.has(metadata.uid))
  return poll(client.host, { wait_timeout: limit || Infinity, wait_sleep }, read, (left) => left.length === 0)
}
