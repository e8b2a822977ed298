import type { Reason } from 'tsplay/kit'
import { minorOf } from '../../cluster/releases.js'
import { downgradeProblems, type NodeRelease, skewProblems } from '../../cluster/version-skew.js'
import { changesOf, type Request } from '../../state/request.js'
import { needsAgent } from '../../state/skip/ways.js'
import { otherReleases } from '../../state/state.js'
import type { Cluster } from '../cluster.js'

/** Checks the releases after the changes against the version skew policy. The first change of a server is that of its API. */
export function releaseProblems({ spec, state, specOf, skipped }: Cluster, request: Request): Reason[] {
  const changed = new Map<string, NodeRelease & { server: boolean }>()
  for (const { host, release } of changesOf(request))
    if (release && !changed.has(host))
      changed.set(host, { name: host, server: specOf(host)!.server, ...release })
  const moving = [...changed.values()].filter(({ from, to }) => from !== to)
  const others = otherReleases(spec, state, [...changed.keys()])
  const servers = [...changed.values(), ...others].filter(({ server }) => server)
  const unknown = spec.nodes.filter(
    ({ host, server }) =>
      server && state.hosts[host]?.role !== null && !servers.some(({ name }) => name === host),
  )
  // A new node restarts nothing, so the release of one server is enough.
  const needsAll =
    moving.some(({ from }) => from !== null) || (moving.length > 0 && !servers.some(({ from }) => from))
  const upgraded = moving.filter(({ server }) => server)
  // Agents change last, so each runs its present release beside the new servers for a time.
  const agents = [...changed.values(), ...others].flatMap(({ name, server, from }) =>
    server || from === null ? [] : { name, from },
  )
  const leftBehind = agents.flatMap(({ name, from }): Reason | [] => {
    const newer = upgraded.find(({ to }) => minorOf(to) - minorOf(from) > 3)
    if (!newer) return []
    const cause = `${name} runs ${from}, more than three minor versions older than ${newer.to} of server ${newer.name}`
    const agent = skipped.find(({ host }) => host === name)
    return agent ? needsAgent(cause, agent.name) : `${cause}: upgrade it first, with --limit`
  })
  const changesMinor = upgraded.some(({ from, to }) => from !== null && minorOf(from) !== minorOf(to))
  const unread = skipped
    .filter(({ mayBeNode }) => mayBeNode && changesMinor && state.answers.length === 0)
    .map(({ name }) =>
      needsAgent(
        `the version of ${name} is unknown, because both it and the API server are unreachable`,
        name,
      ),
    )
  return [
    ...downgradeProblems([...changed.values()]),
    ...[...changed.values()].flatMap((node) => skewProblems(node, servers)),
    ...leftBehind,
    ...unread,
    ...(needsAll ? unknown : []).map(
      ({ host }) =>
        `the version of server ${host} cannot be read: repair it, or remove it from the inventory`,
    ),
  ]
}
