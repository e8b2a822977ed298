import { pure } from 'tsplay'
import type { Results as BinaryResults } from 'tsplay/roles/k3s_binary/interface.js'
import type { ServiceFile } from 'tsplay/roles/k3s_cluster/lib/types.js'
import type { Results as RuntimeResults } from 'tsplay/roles/k3s_distribution/interface.js'
import type { LoopResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Results as HostResults } from 'tsplay/roles/node_prep/interface.js'
import { dueOf } from '../lib/change.js'

type Files = LoopResult<string | { dest?: string; path?: string }>

/** The results of the roles that prepare a host. In check mode, nothing else shows their changes. */
interface Prepared {
  facts: { k3s: { installed: string | null; sources?: readonly string[] } }
  k3s_copied?: BinaryResults['k3s_copied']
  k3s_fetched?: BinaryResults['k3s_fetched']
  k3s_nvidia?: RuntimeResults['k3s_nvidia']
  k3s_runtime_files?: RuntimeResults['k3s_runtime_files']
  k3s_runtime_gone?: RuntimeResults['k3s_runtime_gone']
  node_prep_written?: HostResults['node_prep_written']
  node_prep_gone?: HostResults['node_prep_gone']
}

type Compared = { readonly results?: readonly { item: ServiceFile; differs?: string | null }[] }

const changedPaths = (...tasks: readonly (Files | undefined)[]): string[] =>
  tasks
    .flatMap((task) => task?.results ?? [])
    .filter(({ changed }) => changed)
    .flatMap(({ item }) => (typeof item === 'string' ? item : (item.dest ?? item.path ?? [])))

/** Returns the files that k3s reads at its start, and that this run changes or has changed. */
export const k3sOutdatedFiles = pure(
  (host: Prepared, { results = [] }: Compared, release: string | null): string[] => {
    const { installed, sources = [] } = host.facts.k3s
    const hasNewBinary = host.k3s_copied?.results?.[0]?.changed || host.k3s_fetched?.changed
    return [
      ...results
        .filter(({ item, differs }) => item.read && differs === 'content')
        .map(({ item }) => item.dest),
      // config.yaml takes over the settings that an upgrade has added.
      ...sources.filter(
        (path) =>
          results.some(({ differs }) => differs !== undefined) && path.endsWith('/zz-tsplay-upgrade.yaml'),
      ),
      ...changedPaths(host.k3s_runtime_files, host.k3s_runtime_gone),
      ...changedPaths(host.node_prep_written, host.node_prep_gone).filter((path) =>
        /\/config\.yaml\.d\/|\.service\.d\//.test(path),
      ),
      ...(hasNewBinary && installed === release ? ['the binary'] : []),
      ...(host.k3s_nvidia?.stdout === 'unseen' ? ['the runtime of NVIDIA'] : []),
    ]
  },
)

/** Whether a compared file differs in any way. */
export const k3sHasDifferences = pure(({ results = [] }: Compared): boolean =>
  results.some(({ differs }) => differs),
)

export const k3sDue = pure(dueOf)
