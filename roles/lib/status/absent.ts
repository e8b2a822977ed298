import { amount, commandLine } from 'tsplay/kit'
import { type Line, prose, verbatim } from './diagnosis/text.js'
import type { ClusterStatus } from './status.js'

type Absent = Extract<ClusterStatus['hosts'][number], { reachable: false }>

/** Formats a duration in its largest useful unit. */
export function durationText(seconds: number): string {
  const [unit, size] = seconds < 7200 ? ['minute', 60] : seconds < 172_800 ? ['hour', 3600] : ['day', 86_400]
  const count = Math.floor(seconds / size)
  return amount(count, unit)
}

function stateText({ ready, not_ready_seconds: seconds }: Absent): string {
  if (ready === null) return ''
  if (ready) return ', but its node is Ready'
  return seconds === null || seconds < 60
    ? ', and is NotReady'
    : `, and has been NotReady for ${durationText(seconds)}`
}

/** More hosts are only in the table. */
const maxHosts = 3

/** Names the ways on for each host that gives no answer. A refused login has its remedy in its error. */
export function absentLines({ hosts }: ClusterStatus): Line[] {
  const way = (text: string, command: Parameters<typeof commandLine>[0]): Line[] => [
    prose(`${text}:`, 2),
    verbatim(commandLine(command), 4),
  ]
  const skip = { command: 'cluster', options: { cluster_skip_unreachable: true } }
  return hosts
    .flatMap((host) => (!host.reachable && host.no_answer ? [host] : []))
    .slice(0, maxHosts)
    .flatMap((host) => {
      const { name: node, role, spare_pool: pool } = host
      return [
        prose(
          `${node ?? host.host} does not respond to SSH${stateText(host)}. Start it${node || role === 'agent' ? ', or:' : '.'}`,
        ),
        ...(role === 'agent' ? way('Work without it', skip) : []),
        ...(node ? way('Remove it', { command: 'remove-node', options: { node } }) : []),
        ...(node && role === 'server'
          ? way('List a new host in its place, and run', { command: 'apply', options: { prune_nodes: true } })
          : []),
        ...(node && pool
          ? way('Replace it with a spare host', { command: 'replace', options: { pool, old: host.host } })
          : []),
      ]
    })
}
