import type { CheckInput, Finding, Setting } from 'tsplay'
import type { ArgumentOption } from 'tsplay/kit'
import { equivalents } from './installer-variables.js'
import { agentsOf, serversOf } from './kubespray/groups.js'

export type Distribution = 'k3s' | 'kubeadm'

/** A documented variable. `context` of its argument spec can have `place` and `distribution`. */
export interface Variable {
  /** Our name, also for the variable of another installer. */
  readonly name: string
  readonly option: ArgumentOption
  readonly roles: readonly string[]
  readonly place: 'all' | 'servers' | 'agents' | 'first server' | undefined
  /** Undefined if both distributions use it. */
  readonly distribution: Distribution | undefined
}

export interface Cluster extends CheckInput {
  readonly serverGroup: string
  readonly agentGroup: string
  readonly servers: ReadonlySet<string>
  readonly agents: ReadonlySet<string>
  readonly firstServer: string | undefined
  readonly isKubespray: boolean
  /** Whether the run has these servers and agents. The user's own plays may choose others. */
  readonly isFinal: boolean
  /** Undefined if it is only known during the run. */
  readonly distribution: Distribution | undefined
  /** Whether the run applies manifests and charts. */
  readonly appliesAddons: boolean
  /** Whether the run applies the whole inventory, as cluster.yaml does. */
  readonly appliesAll: boolean
  variableOf(setting: Setting): Variable | undefined
}

/** Finds the members and the distribution as the playbooks do. */
export function clusterOf(input: CheckInput): Cluster {
  const { run, settingOf } = input
  const groupName = (name: string, fallback: string) =>
    String(settingOf('localhost', name)?.value ?? fallback)
  const [serverGroup, agentGroup] = [groupName('server_group', 'server'), groupName('agent_group', 'agent')]
  const groups = Object.fromEntries([...input.groups].map(([name, { hosts }]) => [name, hosts]))
  const isKubespray = serverGroup === 'server' && !groups.server && serversOf(groups).length > 0
  const servers = new Set(isKubespray ? serversOf(groups) : groups[serverGroup])
  const agents = (isKubespray ? agentsOf(groups) : (groups[agentGroup] ?? [])).filter(
    (host) => !servers.has(host),
  )
  const [firstServer] = servers
  const isFinal = !run.changesInventory && !['server_group', 'agent_group', 'distribution'].some(run.userSets)
  const chosen = firstServer === undefined ? undefined : settingOf(firstServer, 'distribution')
  const isKnown = isFinal && firstServer !== undefined && (!chosen?.isComputed || chosen.value !== undefined)
  const distribution = isKubespray || chosen?.value === 'kubeadm' ? 'kubeadm' : 'k3s'
  const appliesAddons = run.modules.has('kube_objects')
  return {
    ...input,
    ...{ serverGroup, agentGroup, servers, agents: new Set(agents), firstServer, isKubespray, isFinal },
    distribution: isKnown ? distribution : undefined,
    appliesAddons,
    appliesAll: appliesAddons && run.modules.has('kube_ca_files'),
    variableOf: (setting) => variableOf(setting, input, isKubespray),
  }
}

function variableOf(setting: Setting, input: CheckInput, isKubespray: boolean): Variable | undefined {
  const equivalent = equivalents.get(setting.name)
  // Where ours is set, the name of another installer is free for the user.
  if (equivalent && setting.hosts.some((host) => input.settingOf(host, equivalent))) return undefined
  const name = equivalent ?? setting.name
  const documented = input.documented.get(name)
  // Up to v2.26, kubespray has a mapping of this name. The translation replaces it.
  if (!documented || (isKubespray && name === 'kubeadm_patches')) return undefined
  const { option, roles } = documented
  // A word such as `backup` is an option of one playbook. In the others, it is the user's own variable.
  if (!/_|^(token|distribution)$/.test(name) && !input.run.takes(name)) return undefined
  const { place, distribution = distributionOf(name, roles) } = option.context ?? {}
  return {
    ...{ name, option, roles },
    place: place as Variable['place'],
    distribution: distribution === 'any' ? undefined : (distribution as Distribution | undefined),
  }
}

const distributionOf = (name: string, roles: readonly string[]): Distribution | undefined =>
  (['k3s', 'kubeadm'] as const).find(
    (each) => name.startsWith(`${each}_`) || roles.every((role) => role.startsWith(`${each}_`)),
  )

export const noEffect = (at: Finding['at'], message: string, hint?: string): Finding => ({
  ...{ at, message, hint },
  code: 'no-effect',
  severity: 'warning',
})

export const refusal = (at: Finding['at'], message: string, hint?: string): Finding => ({
  ...{ at, message, hint },
  code: 'bad-argument',
  severity: 'error',
})
