import { combine, commandText } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { addonTargets, wantedState } from '../state.js'
import type { NodeSettings, NodeState } from '../types.js'
import { isEmpty, isSame, omit, without } from './data.js'
import { maskSecrets } from './secrets.js'
import type { ClusterReading, NodeReading } from './types.js'
import { fixedVariables, kubeletVariables, serverVariables } from './variables.js'

/** A node that tsplay has not configured, with its actual settings and its inventory settings. */
export interface Candidate {
  readonly host: string
  readonly reading: NodeReading
  readonly wanted: NodeSettings
  /** Whether the inventory allows ordinary pods on the node. */
  readonly schedulable: boolean
  readonly vip: boolean
  /** Whether the run would add rules to an active nftables firewall, which would close the node's ports to other hosts. */
  readonly closes_ports: boolean
}

export interface AdoptionRequest {
  readonly mode: 'cluster' | 'upgrade' | 'scale'
  readonly candidates: readonly Candidate[]
  readonly cluster: ClusterReading
  /** Whether tsplay has configured any server. If so, the pod network and `api_vip` are checked against its recorded state. */
  readonly is_managed: boolean
  readonly discard: boolean
}

/** Returns the variables that the inventory lacks. `fixed` ones are required; the user may discard those in `settings`. */
export function missingVariables(candidate: Candidate, request: AdoptionRequest) {
  const { reading } = candidate
  const wanted = maskSecrets(candidate.wanted)
  const found = request.is_managed ? { ...reading.settings, network: wanted.network } : reading.settings
  const fixed = {
    ...without(fixedVariables(found), fixedVariables(wanted)),
    ...(candidate.vip && !request.is_managed ? { api_vip: null } : {}),
  }
  // Joining an agent changes no other node.
  if (request.mode === 'scale') return { fixed, settings: {} }
  // The kubelet still gets the settings in its ConfigMap, so the inventory need not repeat them.
  const kept = { ...wanted, kubelet: combine(request.cluster.kubelet, wanted.kubelet) as Settings }
  const schedulable = request.cluster.nodes.find(({ name }) => name === found.name)?.schedulable
  const serverSettings = {
    ...without(serverVariables(found), serverVariables(wanted)),
    ...without({ kubeadm_schedulable: schedulable }, { kubeadm_schedulable: candidate.schedulable }),
  }
  const settings = {
    ...(found.server ? serverSettings : {}),
    ...without(kubeletVariables(found), kubeletVariables(kept)),
    ...(candidate.closes_ports && request.mode === 'cluster' ? { manage_firewall: false } : {}),
  }
  // A host variable replaces the group variable instead of merging with it, so report these with their complete values.
  const { kubeadm_patches: patches } = serverVariables(wanted)
  const missingPatches = serverVariables(found).kubeadm_patches.filter(
    (each) => !patches.some((patch) => isSame(patch, each)),
  )
  const mergedVariables = {
    ...(combine(
      kubeletVariables(wanted),
      without(kubeletVariables(found), kubeletVariables(kept)),
    ) as Settings),
    kubeadm_patches: [...wanted.patches, ...missingPatches],
  }
  return {
    fixed,
    settings: Object.fromEntries(
      Object.entries(settings).map(([name, value]) => [name, (mergedVariables as Settings)[name] ?? value]),
    ),
  }
}

/** Refuses an upgrade during cluster.yaml. */
export function releaseProblem({ reading, wanted }: Candidate, { mode }: AdoptionRequest): string[] {
  const { settings: found, api_release: api } = reading
  const other = [found.release, api].find((release) => release !== null && release !== wanted.release)
  return mode === 'cluster' && other
    ? [
        `it runs ${other}, not ${wanted.release}: correct kubeadm_version, or run ${commandText('upgrade')}, which also adopts the node`,
      ]
    : []
}

/** Refuses new kubelet settings during upgrade.yaml. */
export function additionProblem({ reading, wanted }: Candidate, { mode }: AdoptionRequest): string[] {
  const { settings: found } = reading
  const added = without(
    kubeletVariables(maskSecrets(wanted)),
    kubeletVariables({ ...found, kubelet: reading.kubelet }),
  )
  return mode === 'upgrade' && !isEmpty(added)
    ? [
        `${Object.keys(added).join(' and ')} would add settings to its kubelet: run ${commandText('cluster')} with ${found.release} first`,
      ]
    : []
}

/** Returns the keys of the node state whose settings the server already has. The plan applies the rest. */
function matchingParts({ reading, wanted }: Candidate): (keyof NodeState)[] {
  const [found, next] = [reading.settings, maskSecrets(wanted)].map(serverVariables) as [Variables, Variables]
  type Variables = ReturnType<typeof serverVariables>
  const matches = (pick: (variables: Variables) => Settings): boolean =>
    isEmpty(without(pick(found), pick(next))) && isEmpty(without(pick(next), pick(found)))
  const patches = ({ kubeadm_patches: all }: Variables, target: RegExp) => ({
    kubeadm_patches: all.filter((patch) => target.test(patch.target)),
  })
  const hasConfig = matches((each) =>
    omit(each, ['kubeadm_patches', 'kubeadm_proxy_config', 'kubeadm_files']),
  )
  const hasProxy = matches((each) => each.kubeadm_proxy_config)
  const hasFiles = isEmpty(next.kubeadm_files)
  const isExact = reading.losses.length === 0
  const parts = {
    control_plane: hasConfig && hasFiles && isExact && matches((each) => patches(each, /^(kube-|etcd)/)),
    etcd:
      !reading.losses.some((loss) => loss.includes('/etcd.yaml')) &&
      isSame(found.kubeadm_image_repository, next.kubeadm_image_repository) &&
      matches((each) => ({ etcd: each.kubeadm_cluster_config.etcd, ...patches(each, /^etcd$/) })),
    mounted:
      hasFiles &&
      matches((each) => ({ certSANs: (each.kubeadm_cluster_config.apiServer as Settings)?.certSANs })),
    cluster: hasConfig && hasProxy && matches((each) => patches(each, addonTargets)),
    proxy: hasProxy,
  }
  return Object.entries(parts).flatMap(([part, isMatching]) => (isMatching ? (part as keyof NodeState) : []))
}

/** Returns the initial state of an adopted node. It omits `kubelet`, so that the kubelet restarts once with tsplay's files. */
export function adoptedState(candidate: Candidate): Partial<NodeState> {
  const { reading, wanted } = candidate
  const state = wantedState(wanted)
  const patchesKubelet = wanted.patches.some(({ target }) => target === 'kubeletconfiguration')
  const parts: (keyof NodeState)[] = ['role', 'joined', 'fixed', 'etcd_dir', 'driver']
  if (!patchesKubelet) parts.push('kubelet_patches')
  if (wanted.server) parts.push(...matchingParts(candidate))
  return {
    ...Object.fromEntries(parts.map((part) => [part, state[part]])),
    adopted: 'yes',
    release: reading.settings.release,
    api_release: reading.api_release ?? reading.settings.release,
  }
}
