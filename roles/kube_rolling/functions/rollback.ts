import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import { runtimeFiles } from 'tsplay/roles/lib/node/checkpoint.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'
import type { Results } from '../interface.js'

/** Returns the runtimes whose configuration is among these paths. */
export const kubeRestoredRuntimes = pure((paths: readonly string[], distribution: string): string[] =>
  Object.entries(runtimeFiles(distribution)).flatMap(([service, path]) =>
    paths.includes(path) ? service : [],
  ),
)

/** What a rollback has achieved. `kept` means that `cluster_rollback` is off, and `none` that no file was restored. */
type Outcome = Results['kube_rollback']

/** Returns the lines of a failure's message that say in which state the node is. */
export const kubeRollbackLines = pure((outcome: Outcome, { warning }: Partial<Change>): string[] => {
  if (outcome === 'done') return ['The previous files were restored, and the node works again.']
  if (outcome === 'kept') return ['The failed state was kept, because cluster_rollback is false.']
  if (outcome !== 'none')
    return [`The previous files were restored, but the node does not work: ${outcome.error?.split('\n')[0]}`]
  return warning === undefined
    ? []
    : [
        `The change was not undone: ${warning}. To go back, run ${commandText('restore', { backup: 'DIRECTORY' })}`,
      ]
})
