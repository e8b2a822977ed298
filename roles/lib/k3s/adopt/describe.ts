import { dirname } from 'node:path'
import { endpointOf } from '../../cluster/address.js'
import type { Settings } from '../../cluster/types.js'
import type { Description } from '../../inventory/adopt/description.js'
import type { Installation } from '../../ownership/k3s/read.js'
import { type Effective, listOf } from '../../ownership/k3s/settings.js'
import type { ListedNode } from './listed-nodes.js'
import { joinSettings } from './losses.js'
import { variablesOfGroup } from './node-variables.js'
import { hasSecret } from './variables.js'

/** A listed node with its installation. `actual` is null if the host could not be read. */
export interface ReadNode extends ListedNode {
  readonly actual: Installation | null
}

const effectiveOf = (node: ReadNode): Effective => node.actual ?? node.annotated
const urlOf = (node: ReadNode) => endpointOf(String(effectiveOf(node).settings.server))

/** Returns the settings to write to the inventory, omitting secrets and the join settings that tsplay generates. */
function expressibleSettings(node: ReadNode): Effective {
  const { settings, environment } = effectiveOf(node)
  // Skip taints that a drop-in already appends: a duplicate taint makes node registration fail.
  const appended = (node.actual?.kept.drop_ins ?? []).flatMap((file) =>
    file.name.includes('-tsplay-') ? [] : listOf(file.settings['node-taint+']),
  )
  const entries = Object.entries(settings).flatMap(([name, value]) => {
    if (joinSettings.includes(name) || value === null) return []
    if (!Array.isArray(value)) return hasSecret(value) ? [] : [[name, value]]
    const items = value.filter(
      (item) => !hasSecret(item) && !(name === 'node-taint' && appended.includes(item)),
    )
    return items.length > 0 ? [[name, items]] : []
  })
  return {
    settings: Object.fromEntries(entries),
    environment: Object.fromEntries(Object.entries(environment).filter(([, value]) => !hasSecret(value))),
  }
}

/** Returns notes on node settings that the inventory omits. `HOSTS` is a placeholder for the affected nodes. */
function notesOf(node: ReadNode): string[] {
  const { settings, environment } = effectiveOf(node)
  const group = node.server ? 'server_config_yaml' : 'agent_config_yaml'
  const secrets = (values: Settings) =>
    Object.keys(values).filter((name) => !joinSettings.includes(name) && hasSecret(values[name]))
  const variableBySetting: Readonly<Record<string, string>> = {
    'agent-token': 'agent_token',
    'datastore-endpoint': 'k3s_datastore_endpoint',
  }
  const { actual } = node
  return [
    ...secrets(settings).map(
      (name) =>
        `The secret in ${name} of HOSTS. Put it into ${variableBySetting[name] ?? group}, encrypted with tsplay vault.`,
    ),
    ...secrets(environment).map(
      (name) =>
        `The secret variable ${name} of HOSTS. Put it into extra_service_envs, encrypted with tsplay vault.`,
    ),
    ...(settings['datastore-endpoint']
      ? [
          'The token, which several servers with an external database need. Set token to that in server/token.',
        ]
      : []),
    ...(settings['with-node-id']
      ? [
          'with-node-id of HOSTS, which tsplay does not support. Set node-name to the name of the node instead.',
        ]
      : []),
    ...(actual === null
      ? [
          'The environment and the files of HOSTS, which could not be read over SSH. Check ansible_host; tsplay apply then lists any missing setting.',
        ]
      : []),
    ...(actual?.registries
      ? [
          'registries.yaml of HOSTS, which may hold passwords. It stays there; for new nodes, set registries_config_yaml.',
        ]
      : []),
    ...(actual?.unit_lines ?? []).map(
      (line) => `The line '${line}' in the unit of HOSTS. Move it to a drop-in of the unit.`,
    ),
    ...(actual?.files.length ? ['The files in /etc/rancher/k3s/files of HOSTS. Add them to k3s_files.'] : []),
  ]
}

/** Returns the variables for the join address: a load balancer if any node uses one, otherwise the first server. */
function endpointVariables(nodes: readonly ReadNode[], first: ReadNode, isFirstAtAddress: boolean): Settings {
  const serverAddresses = nodes
    .filter(({ server }) => server)
    .flatMap(({ name, host, address, internal }) => [name, host, address, internal])
  const urls = nodes.flatMap((node) => urlOf(node) ?? [])
  const { host, port } = urls.find((url) => !serverAddresses.includes(url.host)) ?? {
    host:
      urls.find((url) => [first.name, first.host, first.address].includes(url.host))?.host ?? first.internal,
    port: Number(effectiveOf(first).settings['https-listen-port'] ?? 6443),
  }
  return {
    ...(!(isFirstAtAddress && host === first.address) && { api_endpoint: host }),
    ...(port !== 6443 && { api_port: port }),
  }
}

/** @param queriedHost the host on which the node list was read */
export function describeCluster(listed: readonly ReadNode[], queriedHost: string): Description {
  // The first server has no join URL. If several have none, prefer the one that other nodes joined.
  const rank = (node: ReadNode): number =>
    urlOf(node)
      ? 2
      : listed.some((other) => [node.name, node.address, node.internal].includes(urlOf(other)?.host ?? ''))
        ? 0
        : 1
  const servers = listed.filter(({ server }) => server).sort((a, b) => rank(a) - rank(b))
  const agents = listed.filter(({ server }) => !server)
  const [first] = servers as [ReadNode]
  const describe = (group: readonly ReadNode[], isServer: boolean) => {
    const variables = variablesOfGroup(group.map(expressibleSettings), isServer)
    return group.map(({ name, address, actual }, at) => {
      const binDir = dirname(actual?.binary ?? '/usr/local/bin/k3s')
      return {
        name,
        address,
        server: isServer,
        variables: { ...variables[at], ...(binDir !== '/usr/local/bin' && { k3s_bin_dir: binDir }) },
      }
    })
  }
  const releases = [...new Set(listed.map(({ release }) => release))]
  const notes = new Map<string, string[]>()
  for (const node of listed)
    for (const note of notesOf(node)) notes.set(note, [...(notes.get(note) ?? []), node.name])
  return {
    variables: {
      ...(releases.length === 1 && { k3s_version: releases[0] }),
      ...endpointVariables(listed, first, first.host !== queriedHost || queriedHost === first.address),
      ...(effectiveOf(first).settings['datastore-endpoint'] !== undefined && { use_external_database: true }),
      user_kubectl: false,
    },
    nodes: [...describe(servers, true), ...describe(agents, false)],
    notes: [
      ...[...notes].map(([note, names]) =>
        note.replace(
          'HOSTS',
          names.length === listed.length && names.length > 3 ? 'all nodes' : names.join(', '),
        ),
      ),
      ...(releases.length > 1
        ? [
            `k3s_version, because the nodes run ${releases.join(' and ')}. Without it, each keeps its version.`,
          ]
        : []),
      ...(effectiveOf(first).settings['egress-selector-mode'] === 'cluster'
        ? ['Other servers without an agent, if there are any: they are not nodes.']
        : []),
    ],
  }
}
