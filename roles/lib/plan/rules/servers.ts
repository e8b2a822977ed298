import { hostList, type Reason, refusal, withCode } from 'tsplay/kit'
import type { Hosts } from '../../cluster/types.js'

/**
 * Refuses a change that must reach all servers, if the run lacks one.
 * @param change the subject of the message, such as "a restore"
 * @param active the hosts of the run that have not failed
 */
export function allServersProblems(change: string, servers: Hosts, run: Hosts, active = run): Reason[] {
  const excluded = hostList(servers.filter((host) => !run.includes(host)))
  if (excluded)
    return [
      withCode(
        'limit',
        refusal(`${change} needs all servers, but --limit excludes ${excluded}`, {
          text: 'Run it without --limit',
          repeat: true,
          limit: null,
        }),
      ),
    ]
  const failed = hostList(servers.filter((host) => !active.includes(host)))
  return failed
    ? [
        withCode(
          'needs-host',
          refusal(`${change} needs all servers, but ${failed} has failed`, {
            text: 'Repair it, and repeat the command',
            repeat: true,
          }),
        ),
      ]
    : []
}
