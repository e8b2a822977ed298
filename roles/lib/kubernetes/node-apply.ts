import { type ApplyHost, ModuleFailure } from 'tsplay'
import { type Completed, joinWords, outputText, shellScript } from 'tsplay/kit'
import type { Node } from './api/kinds.js'
import { find, list, onFailure } from './api/list.js'
import { clientFor } from './api/module.js'
import { kubectlFunction, kubectlLine, retryFunction } from './args.js'
import { heldPods, heldText } from './budgets.js'
import { type Client, printedObjects } from './client.js'
import { nodeInfoOf } from './node.js'
import type { NodeArgs, NodeState } from './node-args.js'
import type { NodeStep } from './node-plan.js'

/** This runs the steps on the server, because only the server can uncordon the nodes after the controller has died. */
const script = shellScript(
  'apply-node',
  'apply',
  ['kubectl', 'steps', 'cordoned'],
  `# shellcheck disable=SC2317 # retry calls it
${kubectlFunction}${retryFunction}# shellcheck disable=SC2317 # the traps call it
uncordon() (
  trap '' HUP INT TERM PIPE
  # shellcheck disable=SC2086 # one word for each node
  kube patch nodes $cordoned --type=merge '--patch={"metadata":{"labels":{"tsplay.dev/cordoned":null}},"spec":{"unschedulable":null}}'
) >/dev/null 2>&1
# Uncordon in the background, because the script is killed one second after the signal.
# shellcheck disable=SC2317 # the trap calls it
give_up() {
  uncordon >/dev/null 2>&1 &
  exit 143
}
# shellcheck disable=SC2317 # the trap calls it
kill_tree() (
  children=$(grep -ls "^PPid:[[:space:]]*$1\\$" /proc/[0-9]*/status | cut -d / -f 3)
  kill "$1"
  for child in $children; do kill_tree "$child"; done
) 2>/dev/null
if [ -z "$cordoned" ]; then eval "$steps"
else
  trap give_up HUP INT TERM
  (eval "$steps") &
  job=$!
  # A killed controller sends no signal, so keep writing to stderr: a closed connection then raises SIGPIPE.
  trap 'kill_tree "$job"; uncordon; exit 141' PIPE
  while kill -0 "$job" 2>/dev/null; do sleep 0.1; printf ' ' >&2; done
  wait "$job"
fi`,
)

/** Runs the planned steps on a node. @throws ModuleFailure with the failed step and kubectl's error output */
export async function applyNode(
  host: ApplyHost,
  args: NodeArgs,
  steps: readonly NodeStep[],
): Promise<{ node: NodeState['node']; exists: boolean; msg: string }> {
  const { name } = args
  if (steps.length === 0) throw new ModuleFailure(`the cluster has no node ${name}`)
  // Only a patch prints to stdout: the node, as it is afterwards.
  const lines = steps.map(
    ({ words }, at) =>
      `retry kube ${joinWords(words)} ${words[0] === 'patch' ? '-o json' : '>&2'} || exit ${at + 1}`,
  )
  const maxSeconds = (args.drain?.timeout ?? 0) + args.timeout * (steps.length + 3) + 60
  const values = {
    kubectl: kubectlLine(args.kubectl),
    cordoned: args.uncordon_if_killed.join(' '),
    steps: lines.join('\n'),
  }
  const completed = await host.run(script(values, { timeoutMs: maxSeconds * 1000 }))
  const client = clientFor(host, args)
  if (completed.code !== 0) throw await stepFailure(client, args, steps[completed.code - 1], completed)
  const [patched] = printedObjects(completed) as readonly unknown[] as Node[]
  const found =
    args.state === 'absent'
      ? undefined
      : (patched ?? (await find(client, 'nodes', name).catch(onFailure(() => undefined))))
  const node = found ? nodeInfoOf(found) : null
  return { node, exists: node !== null, msg: messagesOf(completed) }
}

/** Returns stderr without the spaces that the script prints to detect a closed connection. */
const messagesOf = ({ stderr }: Completed): string => outputText(stderr).replace(/^ +/gm, '').trimEnd()

const forceDrain = 'With --force-drain, a cluster command continues anyway.'

async function stepFailure(
  client: Client,
  args: NodeArgs,
  step: NodeStep | undefined,
  output: Completed,
): Promise<ModuleFailure> {
  const stderr = messagesOf(output)
  const fields = { rc: output.code, stderr }
  const printed = stderr.split('\n').slice(-8).join('\n')
  const headline = `could not ${step?.description ?? `change node ${args.name}`}`
  if (!step?.drains) return new ModuleFailure(`${headline}: ${printed}`, fields)
  // These only explain the error of the drain, which is reported also without them.
  const pods = await list(client, 'pods', { fieldSelector: `spec.nodeName=${args.name}` }).catch(
    onFailure(() => []),
  )
  const held = heldPods(stderr, pods, await list(client, 'poddisruptionbudgets').catch(onFailure(() => [])))
  if (held.length === 0) {
    // kubectl advises its own --force.
    const advice = stderr.includes('declare no controller')
      ? `\nNothing would start these pods again. Delete them, or set force in the options of the drain (cluster_drain). ${forceDrain}`
      : ''
    return new ModuleFailure(`${headline}: ${printed}${advice}`, fields).coded('drain-failed')
  }
  const advice =
    'Add replicas on other nodes so that the PodDisruptionBudget allows an eviction, or change the options of the drain (cluster_drain): ' +
    `a longer timeout, a pod_selector without these pods, or disable_eviction to ignore PodDisruptionBudgets. ${forceDrain}`
  const message = `${headline} within ${args.drain?.timeout} s:\n${heldText(held)}\n${advice}\nkubectl printed: ${printed}`
  return new ModuleFailure(message, { ...fields, held }).coded('drain-failed')
}
