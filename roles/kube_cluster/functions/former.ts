import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import type { Installations } from 'tsplay/roles/lib/ownership/installations.js'
import { foundOf } from 'tsplay/roles/lib/ownership/owner.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

/** Returns the arguments of kube_former_servers for an agent. */
export const kubeFormerQuery = pure(
  (spec: Spec, state: State, agent: string, lost: Hosts, installations: Installations) => {
    const servers = spec.nodes.filter(({ host, server }) => server && !lost.includes(host))
    // A load balancer may lead to a server that the restore stops.
    const mayBeOurs =
      !state.hosts[agent]?.foreign &&
      servers.some(({ host }) => state.answers.some((answer) => answer.host === host))
    return {
      distribution: spec.distribution,
      url: mayBeOurs ? null : foundOf(installations, spec.distribution).server,
      stopped: servers.flatMap(({ host, addresses }) => [
        ...addresses,
        ...(state.hosts[host]?.addresses ?? []),
        ...(state.nodes.find((node) => node.host === host)?.addresses ?? []),
      ]),
    }
  },
)
