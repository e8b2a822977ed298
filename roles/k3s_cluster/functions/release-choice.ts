import { pure } from 'tsplay'
import { minorOf, oldestFirst } from 'tsplay/roles/lib/cluster/releases.js'
import type { Hosts, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import { otherReleases, type State } from 'tsplay/roles/lib/state/state.js'

/** Returns the newest release of `k3s_channel`, or null if the channel is unknown or has not been looked up yet. */
export const k3sChannelRelease = pure(
  (input: {
    k3s_channel: Text
    k3s_channels?: { json?: { data?: readonly { id: string; latest?: string }[] } }
  }) => input.k3s_channels?.json?.data?.find(({ id }) => id === input.k3s_channel)?.latest ?? null,
)

/** Returns the release that a joining node inherits, or null if the channel or the installed release applies instead. */
export const k3sClusterRelease = pure(
  (
    spec: Spec,
    state: State,
    request: { host: string; run: Hosts; joining: Hosts | undefined; channel: Text },
  ): Text => {
    const { role, release } = state.hosts[request.host]!
    // scale.yaml rejoins a node that is not Ready, and must not upgrade it in the process.
    if (role !== null && release !== null) return request.joining === undefined ? null : release
    // With a channel, the servers of this run move to its release, so their installed releases are ignored.
    const moving = request.channel === null ? [] : (request.joining ?? request.run)
    const servers = otherReleases(spec, state, moving).filter(({ server }) => server)
    return oldestFirst(servers.map(({ to }) => to))[0] ?? null
  },
)

/**
 * Returns the release for a cluster that is a minor version behind `stable` or `latest`: the newest of its own minor version.
 * Returns null if the release of the channel applies.
 */
export const k3sHeldRelease = pure((state: State, input: Parameters<typeof k3sChannelRelease>[0]): Text => {
  const installed = Object.values(state.hosts).flatMap(
    (host) => (host?.role === 'server' && host.release) || [],
  )
  const newest = oldestFirst(installed).at(-1)
  const offered = k3sChannelRelease(input)
  if (!newest || !offered || /^v\d/.test(input.k3s_channel!) || minorOf(offered) <= minorOf(newest))
    return null
  const patch = k3sChannelRelease({ ...input, k3s_channel: `v1.${minorOf(newest)}` })
  return oldestFirst([newest, patch ?? newest])[1]!
})
