import { commandText } from 'tsplay/kit'
import type { Pod } from '../../kubernetes/api/kinds.js'
import { type Answer, kubeletChecks, type Question } from './kubelets.js'
import { memoryLimit, type NodeCheck, type VerifyCheck } from './objects.js'
import { containerState } from './report.js'

/** Returns the questions to the kubelets that run these server pods. */
export const kubeletQuestions = (checks: readonly VerifyCheck[], servers: readonly Pod[]): Question[] =>
  servers.flatMap(({ metadata, spec }) =>
    kubeletChecks
      .filter((check) => checks.includes(check))
      .map((check) => ({ check, node: spec!.nodeName!, pod: metadata.name })),
  )

/** The data collected from the nodes. */
export interface NodeFindings {
  readonly answers: readonly Answer[]
  readonly pods: readonly Pod[]
  /** The runtime's cgroup driver for each reachable node, or '' if the runtime did not respond. */
  readonly runtimes: Readonly<Record<string, string>>
}

interface Evidence {
  readonly node: string
  readonly answer: { readonly ok: boolean; readonly text: string }
  readonly pod: Pod | undefined
  readonly runtime: string | undefined
}

/** Describes how a test pod terminated, or why it has not finished. */
function outcome(pod: Pod | undefined): string {
  const { terminated, waiting } = (pod && containerState(pod)) ?? {}
  if (terminated) return terminated.message?.trim() || `exit code ${terminated.exitCode}`
  return waiting?.message ?? waiting?.reason ?? pod?.status?.message ?? 'it has not finished in time'
}

const exitCode = (pod: Pod | undefined) => pod && containerState(pod)?.terminated?.exitCode
const sigkillExitCode = 128 + 9

/** Each check returns an error message, or false if the node passes. The server pod logs and serves its node's name. */
const nodeCheckers: Readonly<Record<NodeCheck, (evidence: Evidence) => string | false>> = {
  logs: ({ node, answer }) =>
    answer.text !== node &&
    `kubectl logs fails for pods on ${node} (${answer.text || 'the log is empty'}): check /var/log/pods there, and the connection from the API server to its kubelet`,
  exec: ({ node, answer }) =>
    answer.text !== node &&
    `kubectl exec fails for pods on ${node} (${answer.text || 'no response'}): check its container runtime, and the connection from the API server to its kubelet`,
  volume: ({ node, pod }) =>
    exitCode(pod) !== 0 && `pods on ${node} cannot use volumes (${outcome(pod)}): see the log of its kubelet`,
  memory({ node, pod }) {
    if (exitCode(pod) === sigkillExitCode) return false
    return exitCode(pod) === 0
      ? `${node} does not enforce memory limits: a container used four times its limit of ${memoryLimit} MiB. Check the memory cgroup, and swap`
      : `the test of memory limits did not run on ${node} (${outcome(pod)})`
  },
  cgroups({ node, answer, runtime }) {
    if (runtime === undefined) return false
    if (runtime === '')
      return `the container runtime on ${node} does not report its cgroup driver: check that it runs`
    if (!answer.ok)
      return `the kubelet on ${node} does not report its cgroup driver (${answer.text || 'no response'})`
    return (
      answer.text !== runtime &&
      `the kubelet on ${node} uses the cgroup driver ${answer.text}, but the runtime uses ${runtime}: run ${commandText('cluster')}`
    )
  },
}

export const isNodeCheck = (check: VerifyCheck): check is NodeCheck => Object.hasOwn(nodeCheckers, check)

/** Runs the checks for the nodes whose server pod is running, and returns the problems. */
export function nodeProblems(
  checks: readonly NodeCheck[],
  nodes: readonly string[],
  found: NodeFindings,
): string[] {
  const answers = new Map(found.answers.map((answer) => [`${answer.check} ${answer.node}`, answer]))
  const pods = new Map(found.pods.map((pod) => [`${pod.metadata.labels?.app} ${pod.spec?.nodeName}`, pod]))
  return nodes.flatMap((node) =>
    checks.flatMap((check) => {
      const key = `${check} ${node}`
      const probeResult = answers.get(key) ?? { ok: false, text: '' }
      return (
        nodeCheckers[check]({
          node,
          answer: probeResult,
          pod: pods.get(key),
          runtime: found.runtimes[node],
        }) || []
      )
    }),
  )
}

/** Returns the summary lines of a successful test. */
export function successLines(
  checks: readonly VerifyCheck[],
  nodes: readonly string[],
  { runtimes }: NodeFindings,
): string[] {
  const unread = checks.includes('cgroups') ? nodes.filter((node) => runtimes[node] === undefined) : []
  const passed = checks.filter((check) => isNodeCheck(check) && (check !== 'cgroups' || unread.length === 0))
  return [
    !checks.every(isNodeCheck) && 'the network between all nodes works',
    passed.length > 0 && `each node passes these checks: ${passed.join(', ')}`,
    unread.length > 0 &&
      `warning: the cgroup drivers of ${unread.join(', ')} were not compared, because this run has not reached them over SSH`,
  ].filter((line) => line !== false)
}
