import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { InventoryHost } from 'tsplay/roles/lib/cluster/host-match.js'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import type { Departed } from 'tsplay/roles/lib/membership/departures.js'
import type { Membership } from 'tsplay/roles/lib/membership/members.js'
import { leavingRecord } from 'tsplay/roles/lib/membership/unfinished.js'

/** Returns the ConfigMap that names the departed nodes until their hosts are uninstalled. */
export const kubeLeavingRecord = pure(({ departed }: Membership) => leavingRecord(departed))

/** Returns the arguments of add_host that put the hosts of departed nodes back into their groups. A name that is in use is skipped. */
export const kubeFormerHosts = pure(
  (
    { departed }: Membership,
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
    { departed, last, pruned }: Membership,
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
        ...[...lost.flatMap(({ ready, name }) => (ready ? name : [])), ...pruned].map(
          (name) => `node/${name}`,
        ),
        ...[...confirmed, ...last].map((host) => `host/${host}`),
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

/** Returns the nodes that leave after the joins of `scale` or `replace`, by names as `findLeaving` takes them. */
export const kubeLastNames = pure(({ last, pruned }: Membership): string[] => [
  ...pruned.map((name) => `node/${name}`),
  ...last.map((host) => `host/${host}`),
])
