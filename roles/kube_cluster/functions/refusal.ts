import { pure } from 'tsplay'
import { commandText, type Problem, refusal, withCode } from 'tsplay/kit'
import type { Owner } from 'tsplay/roles/lib/ownership/owner.js'

/** It names no host, so that it is printed once. */
const lostServers = (): Problem =>
  refusal(
    'the host has a cluster, but the servers of the inventory are empty. Nothing was changed',
    `If a former server still works, list it again. To move its data, run ${commandText('backup')}, and turn it off`,
    {
      text: 'Restore a backup on the empty servers; the agents keep their volumes. Get the command',
      command: 'status',
    },
    `To start again without the data, run ${commandText('reset')} first`,
  )

const restoreRemedy = {
  text: 'If the servers were built again, a restore brings their agents back with their volumes. Choose a backup',
  command: 'backups',
}

/** Returns the refusal for a host that must be left alone. */
export const kubeOwnerProblem = pure(({ state, reason, orphaned, cluster }: Owner): Problem => {
  if (orphaned) return withCode('servers-lost', lostServers())
  const cause = `${reason}. Nothing was changed`
  return state === 'unreadable'
    ? withCode('unreadable-host', refusal(cause, 'Repair that, or remove the host from the inventory'))
    : withCode(
        'foreign',
        refusal(
          cause,
          ...(cluster ? [restoreRemedy] : []),
          'Remove it from the inventory. To use the host for this cluster, first reset it with the inventory of its own',
        ),
      )
})
