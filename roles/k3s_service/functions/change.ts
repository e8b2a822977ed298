import { pure } from 'tsplay'
import type { ServiceFile } from 'tsplay/roles/k3s_cluster/lib/types.js'
import type { LoopResult, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import { dueOf } from '../lib/change.js'

type Files = LoopResult<string | { dest?: string; path?: string }>

/** The results of the roles that prepare a host. In check mode, nothing else shows their changes. */
interface Prepared {
  facts: { k3s: { installed: string | null; sources?: readonly string[] } }
  k3s_copied?: Files
  k3s_fetched?: TaskResult
  k3s_nvidia?: TaskResult
  k3s_runtime_files?: Files
  k3s_runtime_gone?: Files
  node_prep_written?: Files
  node_prep_gone?: Files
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
