import { pure } from 'tsplay'
import { bool, nameList, problemText } from 'tsplay/kit'
import type { KnownNode } from 'tsplay/roles/lib/cluster/cluster-view.js'
import { movingLabel } from 'tsplay/roles/lib/cluster/marks.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import { leavingNodes, sitesOf } from 'tsplay/roles/lib/state/sites.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import { type Discards, isDiscarded, lossRefusal, lostVolumes } from 'tsplay/roles/lib/volumes/loss.js'
import { type MoveRequest, movableVolumes } from 'tsplay/roles/lib/volumes/move/plan.js'
import type { Volume } from 'tsplay/roles/lib/volumes/volumes.js'
import type { Results } from '../interface.js'

/** Reads the options that accept a loss of volumes. */
export const kubeDiscards = pure(
  (all: unknown, claims: unknown): Required<Discards> => ({
    discardVolumes: bool.parse(all ?? false),
    discardClaims: nameList.parse(claims ?? []),
  }),
)

/** Returns the refusal to take these nodes out of the cluster, or null if no volume is lost. */
export const kubeVolumeLoss = pure(
  (volumes: readonly Volume[], nodes: readonly string[], discards: Discards = {}): Text => {
    const lost = lostVolumes(volumes, nodes).filter((volume) => !isDiscarded(volume, discards))
    return lost.length === 0 ? null : problemText(lossRefusal(lost, '', {}))
  },
)

export const kubeSites = pure(sitesOf)

export const kubeLeavingNodes = pure(leavingNodes)

export const kubeHasMovableVolumes = pure(
  (volumes: readonly Volume[], request: MoveRequest): boolean => movableVolumes(volumes, request).length > 0,
)

/** Returns the hosts that have no installation, and are going to join. @param chosen null if all that are no spares do */
export const kubeArrivingHosts = pure(
  ({ nodes }: Spec, { hosts }: State, chosen: Hosts | null): Hosts =>
    nodes.flatMap(({ host, spare }) =>
      hosts[host]?.role === null && (chosen?.includes(host) ?? !spare) ? host : [],
    ),
)

/** Whether one of these nodes is part of an unfinished move of volumes. */
export const kubeAreMoving = pure((nodes: readonly Pick<KnownNode, 'labels'>[]): boolean =>
  nodes.some(({ labels }) => labels?.[movingLabel] !== undefined),
)

/** Returns the first server that has shown the survey an unfinished move, as a list. */
export const kubeWitnessOfMoves = pure(
  (servers: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_cluster_info'>>>): Hosts =>
    servers.filter((host) => kubeAreMoving(hostvars[host]!.kube_cluster_info?.nodes ?? [])).slice(0, 1),
)

/** Returns the paths on a node at which the kubelet would create a missing volume. */
export const kubeCreatedPaths = pure((volumes: readonly Volume[], node: string): string[] =>
  volumes.flatMap(({ createsDirectory, nodes, path }) =>
    createsDirectory && nodes.includes(node) ? path! : [],
  ),
)
