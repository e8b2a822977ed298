import { ModuleFailure } from 'tsplay'
import { outputText } from 'tsplay/kit'
import { fullName, hasEnded, isStatic, staysOnNode } from './api/fields.js'
import type { Budget, Pod } from './api/kinds.js'
import { budgetsOf, heldText } from './budgets.js'
import { type Client, getKind, kubectlFailure, runKubectl } from './client.js'

/** Options that control which pods a drain removes, and how. */
export interface EvictionOptions {
  readonly force: boolean
  readonly ignore_daemonsets: boolean
  readonly delete_emptydir_data: boolean
  readonly disable_eviction: boolean
  readonly terminate_grace_period?: number | undefined
}

/** The plan for draining a node. The drain may start only if `obstacles` is empty. */
export interface Eviction {
  readonly pods: readonly Pod[]
  readonly warnings: readonly string[]
  readonly obstacles: readonly string[]
}

/** Classifies the pods of a node by the rules of `kubectl drain`. */
export function planEviction(all: readonly Pod[], options: EvictionOptions): Eviction {
  const running = all.filter((pod) => !isStatic(pod) && !hasEnded(pod))
  const daemons = running.filter(staysOnNode)
  const others = running.filter((pod) => !staysOnNode(pod))
  const unmanaged = others.filter(({ metadata }) => !metadata.ownerReferences?.length)
  const withData = others.filter(({ spec }) => spec?.volumes?.some((volume) => volume.emptyDir))
  const groups = [
    [unmanaged, 'pods without a controller', 'force', 'deleting'],
    [withData, 'pods with local storage', 'delete_emptydir_data', 'deleting'],
    [daemons, 'pods of DaemonSets', 'ignore_daemonsets', 'ignoring'],
    [all.filter(isStatic), 'static pods', undefined, 'ignoring'],
  ] as const
  const warnings: string[] = []
  const obstacles: string[] = []
  for (const [pods, description, option, action] of groups) {
    if (pods.length === 0) continue
    const names = pods.map(fullName).join(', ')
    if (option === undefined || options[option]) warnings.push(`${action} ${description}: ${names}`)
    else obstacles.push(`${description} need delete_options.${option}: ${names}`)
  }
  return { pods: all.filter((pod) => !isStatic(pod) && !daemons.includes(pod)), warnings, obstacles }
}

/** Starts the removal of a pod. `kubectl drain` cannot be used, because it always waits. */
export async function evict(client: Client, pod: Pod, options: EvictionOptions): Promise<void> {
  const { name, namespace, uid } = pod.metadata
  const url = `/api/v1/namespaces/${namespace}/pods/${name}`
  // As in kubernetes.core, 0 selects the pod's own grace period. The UID precondition protects a new pod with the same name.
  const deleteOptions = {
    gracePeriodSeconds: options.terminate_grace_period || undefined,
    preconditions: { uid },
  }
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions }
  const completed = options.disable_eviction
    ? await runKubectl(client, ['delete', `--raw=${url}`, '-f', '-'], [deleteOptions])
    : await runKubectl(client, ['create', `--raw=${url}/eviction`, '-f', '-'], [eviction])
  const stderr = outputText(completed.stderr)
  if (completed.code === 0 || /\(NotFound\)|UID in (the )?precondition/.test(stderr)) return
  if (!/disruption ?budget/i.test(stderr)) throw kubectlFailure(`eviction of ${fullName(pod)}`, completed)
  const budgets = (await getKind<Budget>(client, ['poddisruptionbudgets', `--namespace=${namespace}`])) ?? []
  const held = [{ pod: fullName(pod), budgets: budgetsOf(pod, budgets) }]
  throw new ModuleFailure(`${heldText(held)}: ${stderr}`, { held })
}
