import { isDeepStrictEqual } from 'node:util'
import type { Settings } from '../../cluster/types.js'
import { isList } from '../../ownership/k3s/flags.js'
import { type Effective, listOf } from '../../ownership/k3s/settings.js'
import { inventoryVariables, plainSettings } from './variables.js'

/** Patterns for host-specific settings and list items, which must not become group variables. */
const hostSettingPattern =
  /^(node-(name|ip|external-ip|(in|ex)ternal-dns)|(advertise|bind|apiserver-bind)-address|cluster-init)$/
const hostItemPattern = /^-*(provider-id|node-ip|hostname-override)=/

/** Returns the settings that all nodes share. Lists are reduced to their shared items. */
function common(all: readonly Settings[]): Settings {
  const entries = Object.entries(all[0] ?? {}).flatMap(([name, value]) => {
    if (hostSettingPattern.test(name)) return []
    if (!Array.isArray(value))
      return all.every((each) => isDeepStrictEqual(each[name], value)) ? [[name, value]] : []
    const items = value.filter(
      (item) => !hostItemPattern.test(item) && all.every((each) => listOf(each[name]).includes(item)),
    )
    return items.length > 0 ? [[name, items]] : []
  })
  return Object.fromEntries(entries)
}

/** Returns the flags that a node needs in addition to the shared settings. */
const extraFlags = (settings: Settings, shared: Settings): string[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    listOf(value)
      .filter((item) => (isList(name) ? !listOf(shared[name]).includes(item) : !(name in shared)))
      .map((item) => (item === true ? `--${name}` : `--${name}=${item}`)),
  )

/** Splits settings into those with a dedicated tsplay variable and the rest. */
function extractVariables(given: Settings): { variables: Settings; settings: Settings } {
  const isEtcd = ['apiserver', 'controller-manager', 'scheduler'].every(
    (part) => given[`disable-${part}`] === true,
  )
  const role = isEtcd ? 'etcd' : given['disable-etcd'] === true ? 'control-plane' : null
  const address =
    typeof given['node-ip'] === 'string' && !given['node-ip'].includes(',') ? given['node-ip'] : null
  const extractedNames = [
    ...(isEtcd
      ? ['disable-apiserver', 'disable-controller-manager', 'disable-scheduler']
      : role
        ? ['disable-etcd']
        : []),
    ...(address ? ['node-ip'] : []),
  ]
  return {
    variables: { ...(role && { k3s_server_role: role }), ...(address && { cluster_node_ip: address }) },
    settings: Object.fromEntries(Object.entries(given).filter(([name]) => !extractedNames.includes(name))),
  }
}

/**
 * Returns the variables of each node in a group (servers or agents). Shared settings go into one group-level
 * `server_config_yaml` or `agent_config_yaml`. Per-node settings become flags, because a host-level mapping would shadow it.
 */
export function variablesOfGroup(nodes: readonly Effective[], isServer: boolean): Settings[] {
  const parts = nodes.map(({ settings }) => extractVariables(plainSettings(settings)))
  const shared = common(parts.map(({ settings }) => settings))
  return parts.map(({ variables, settings }, at) => {
    const { environment } = nodes[at]!
    const flags = extraFlags(settings, shared)
    // Fall back to a per-host mapping if a flag has characters that systemd would split on or expand.
    if (!flags.every((flag) => /^[\w.,:=/+@-]+$/.test(flag)))
      return { ...variables, ...inventoryVariables({ settings, environment }, isServer) }
    return {
      ...variables,
      ...inventoryVariables({ settings: shared, environment }, isServer),
      ...(flags.length > 0 && { [isServer ? 'extra_server_args' : 'extra_agent_args']: flags.join(' ') }),
    }
  })
}
