import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { InventoryHost } from 'tsplay/roles/lib/cluster/host-match.js'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import type { Departed } from 'tsplay/roles/lib/membership/departures.js'
import { leavingRecord } from 'tsplay/roles/lib/membership/unfinished.js'
import type { Assessment } from 'tsplay/roles/lib/state/assessment.js'
import type { Results } from '../interface.js'

/** Returns the nodes that leave before any other change. */
export const kubeDeadNodes = pure(({ departed }: Results['kube_departures']): string[] =>
  departed.filter(({ ready, deleted }) => !ready && !deleted).map(({ name }) => name),
)

/** Returns the nodes that leave first, once the blocking ones have stopped reporting. */
export const kubeFirstLeaving = pure((departures: Results['kube_departures'], blocking: Hosts): string[] => [
  ...kubeDeadNodes(departures),
  ...departures.departed.map(({ name }) => name).filter((name) => blocking.includes(name)),
])

/** Returns the ConfigMap that names the departed nodes until their hosts are uninstalled. */
export const kubeLeavingRecord = pure(({ departed }: Results['kube_departures']) => leavingRecord(departed))

/** Returns the Ready nodes without a host whose etcd member does not vote, or whose name a new host has. */
export const kubeBlockingNodes = pure(({ unlisted, machines }: Assessment): string[] =>
  unlisted
    .filter(
      ({ name, ready, etcd, voter }) =>
        ready && ((etcd && !voter) || machines.some(({ node }) => node?.name === name)),
    )
    .map(({ name }) => name),
)

/** Returns the arguments of add_host that put the hosts of departed nodes back into their groups. A name that is in use is skipped. */
export const kubeFormerHosts = pure(
  (
    { departed }: Results['kube_departures'],
    members: Hosts,
    groups: Readonly<Record<string, Hosts>>,
    [serverGroup, agentGroup]: readonly [string, string],
  ) =>
    departed.flatMap(({ server, login }) => {
      if (login === null || members.includes(login.host)) return []
      const { host: name, address, port, user } = login
      const role = server ? serverGroup : agentGroup
      if (groups.all!.includes(name)) return { name, groups: [role] }
      // An agent must not become a server through its record.
      const fits = (group: string) => group !== serverGroup && Object.hasOwn(groups, group)
      return {
        name,
        groups: [...login.groups.filter(fits), role],
        ansible_host: address,
        ...(port !== null && { ansible_port: port }),
        ...(user !== null && { ansible_user: user }),
      }
    }),
)

/** Another machine may have the recorded address by now. */
const runs = ({ identity }: InventoryHost, { name, machine }: Departed): boolean =>
  identity?.joined === true && identity.node === name && (!machine || identity.machine === machine)

/**
 * Returns the input of the removal, once the former hosts have been read.
 * @param added the names of the former hosts
 */
export const kubeLastRemoval = pure(
  (
    { departed, surplus }: Results['kube_departures'],
    hosts: readonly InventoryHost[],
    added: Hosts,
    distribution: string,
  ) => {
    const found = new Map(
      departed.flatMap((node) =>
        hosts
          .filter((host) => added.includes(host.name) && host.name === node.login?.host && runs(host, node))
          .map(({ name }) => [node, name] as const),
      ),
    )
    const lost = departed.filter((node) => !found.has(node))
    const confirmed = [...found.values()]
    return {
      names: [
        ...lost.filter(({ ready }) => ready).map(({ name }) => `node/${name}`),
        ...[...confirmed, ...surplus].map((host) => `host/${host}`),
      ],
      confirmed,
      hosts: hosts.filter(({ name }) => !added.includes(name) || confirmed.includes(name)),
      warnings: lost.map(
        ({ name, login }) =>
          `the host of ${name} was not found${login ? ` at ${login.address}` : ''}, so nothing is uninstalled from it. If it exists, it still runs ` +
          `${distribution}, and joins again. To reset it, add it to the inventory again, and run ${commandText('reset', {}, login?.host ?? name)}`,
      ),
    }
  },
)
