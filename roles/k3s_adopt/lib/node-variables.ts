import { isDeepStrictEqual } from 'node:util'
import { isList } from 'tsplay/roles/k3s_cluster/lib/flags.js'
import { type Effective, listOf } from 'tsplay/roles/k3s_cluster/lib/installation/settings.js'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import { inventoryVariables, plainSettings } from './variables.js'

/** Settings, and items of lists, that name one host. */
const ofHost =
  /^(node-(name|ip|external-ip|(in|ex)ternal-dns)|(advertise|bind|apiserver-bind)-address|cluster-init)$/
const itemOfHost = /^-*(provider-id|node-ip|hostname-override)=/

/** The settings that all nodes have. Of a list, the items that all have. */
function common(all: readonly Settings[]): Settings {
  const entries = Object.entries(all[0] ?? {}).flatMap(([name, value]) => {
    if (ofHost.test(name)) return []
    if (!Array.isArray(value))
      return all.every((each) => isDeepStrictEqual(each[name], value)) ? [[name, value]] : []
    const items = value.filter(
      (item) => !itemOfHost.test(item) && all.every((each) => listOf(each[name]).includes(item)),
    )
    return items.length > 0 ? [[name, items]] : []
  })
  return Object.fromEntries(entries)
}

/** The flags that turn the common settings into those of a node. */
const flagsBeyond = (settings: Settings, shared: Settings): string[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    listOf(value)
      .filter((item) => (isList(name) ? !listOf(shared[name]).includes(item) : !(name in shared)))
      .map((item) => (item === true ? `--${name}` : `--${name}=${item}`)),
  )

/** The variables that tsplay has for a setting, and the remaining settings. */
function ownVariables(given: Settings): { variables: Settings; settings: Settings } {
  const isEtcd = ['apiserver', 'controller-manager', 'scheduler'].every(
    (part) => given[`disable-${part}`] === true,
  )
  const role = isEtcd ? 'etcd' : given['disable-etcd'] === true ? 'control-plane' : null
  const address =
    typeof given['node-ip'] === 'string' && !given['node-ip'].includes(',') ? given['node-ip'] : null
  const taken = [
    ...(isEtcd
      ? ['disable-apiserver', 'disable-controller-manager', 'disable-scheduler']
      : role
        ? ['disable-etcd']
        : []),
    ...(address ? ['node-ip'] : []),
  ]
  return {
    variables: { ...(role && { k3s_server_role: role }), ...(address && { cluster_node_ip: address }) },
    settings: Object.fromEntries(Object.entries(given).filter(([name]) => !taken.includes(name))),
  }
}

/**
 * The variables of the servers, or of the agents. All get the same `server_config_yaml`, as a group variable, and flags for
 * the rest: a mapping on a host would hide that of its group.
 */
export function variablesOfGroup(nodes: readonly Effective[], isServer: boolean): Settings[] {
  const parts = nodes.map(({ settings }) => ownVariables(plainSettings(settings)))
  const shared = common(parts.map(({ settings }) => settings))
  return parts.map(({ variables, settings }, at) => {
    const { environment } = nodes[at]!
    const flags = flagsBeyond(settings, shared)
    // A unit would split or expand other characters.
    if (!flags.every((flag) => /^[\w.,:=/+@-]+$/.test(flag)))
      return { ...variables, ...inventoryVariables({ settings, environment }, isServer) }
    return {
      ...variables,
      ...inventoryVariables({ settings: shared, environment }, isServer),
      ...(flags.length > 0 && { [isServer ? 'extra_server_args' : 'extra_agent_args']: flags.join(' ') }),
    }
  })
}
