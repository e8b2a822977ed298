import { pure } from 'tsplay'
import { type ServerAnswer, viewCluster } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { controllersOf, dueOf } from 'tsplay/roles/lib/k3s/service/change.js'
import type { ServiceFile } from 'tsplay/roles/lib/k3s/types.js'
import type { Results } from '../interface.js'

type Compared = { readonly results?: readonly { item: ServiceFile; differs?: string | null }[] }

/** Returns the files that k3s reads at its start and that differ, and the reasons that other roles have added. */
export const k3sOutdatedFiles = pure(
  (
    { installed, sources = [] }: { installed: string | null; sources?: readonly string[] },
    reasons: readonly string[],
    { results = [] }: Compared,
    release: string | null,
  ): string[] => [
    ...results.filter(({ item, differs }) => item.read && differs === 'content').map(({ item }) => item.dest),
    // config.yaml takes over the settings that an upgrade has added.
    ...sources.filter(
      (path) =>
        results.some(({ differs }) => differs !== undefined) && path.endsWith('/zz-tsplay-upgrade.yaml'),
    ),
    // The plan shows another release as a setting.
    ...reasons.filter((name) => name !== 'the binary' || installed === release),
  ],
)

/** Whether a compared file differs in any way. */
export const k3sHasDifferences = pure(({ results = [] }: Compared): boolean =>
  results.some(({ differs }) => differs),
)

export const k3sDue = pure(dueOf)
export const k3sControllers = pure(controllersOf)

/** Whether etcd is known to have no member of this node. */
export const k3sLacksMember = pure(
  (answer: ServerAnswer & { answered: boolean }, node: string): boolean =>
    answer.answered &&
    !viewCluster(new Map([['', answer]]), []).nodes.some(({ name, etcd }) => etcd && name === node),
)

/** Returns the hosts that have become nodes in this run. */
export const k3sNewNodes = pure(
  (hosts: Hosts, hostvars: HostVars<Partial<Pick<Results, 'k3s_new_node'>>>): Hosts =>
    hosts.filter((host) => hostvars[host]!.k3s_new_node !== undefined),
)
