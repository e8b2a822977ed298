import { pure } from 'tsplay'
import { affectedControllers } from 'tsplay/roles/lib/kubeadm/controllers.js'
import type { NodeState } from 'tsplay/roles/lib/kubeadm/types.js'
import { type Checkpoint, runtimeFiles } from 'tsplay/roles/lib/node/checkpoint.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'

const components = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const keyPairs = ['apiserver', 'etcd/server', 'etcd/peer'].flatMap((name) => [
  `pki/${name}.crt`,
  `pki/${name}.key`,
])

/** The files of each part, and the keys of the host's state that describe them. A change deletes the first key until it has finished. */
const parts = {
  'control-plane': {
    // The manifests come last, because the kubelet starts their pods at once.
    paths: [
      ...keyPairs,
      'pki/tsplay',
      'tsplay/manifests',
      ...components.map((name) => `manifests/${name}.yaml`),
    ].map((path) => `/etc/kubernetes/${path}`),
    keys: ['control_plane', 'etcd', 'mounted', 'controller_manager', 'scheduler'],
  },
  kubelet: {
    paths: [
      '/etc/systemd/system/kubelet.service.d/20-tsplay.conf',
      '/etc/kubernetes/tsplay/kubelet/50-tsplay.conf',
      '/var/lib/kubelet/config.yaml',
      '/var/lib/kubelet/kubeadm-flags.env',
    ],
    keys: ['kubelet', 'kubelet_patches'],
  },
} as const

/** Returns the checkpoint of a part. An upgrade and a change of the cgroup driver have none. */
export const kubeadmCheckpoint = pure(
  (part: keyof typeof parts, state: Partial<NodeState>, { release, stops }: Partial<Change>): Checkpoint => {
    const { paths, keys } = parts[part]
    const isReversible = release?.from === release?.to && stops !== 'pods'
    const mark = JSON.stringify(Object.fromEntries(keys.map((key) => [key, state[key] ?? null])))
    return { part, paths: isReversible ? paths : [], mark: state[keys[0]] === undefined ? null : mark }
  },
)

export const kubeadmControllers = pure(affectedControllers)

export const kubeadmRuntimeCheckpoint = pure(
  (): Checkpoint => ({ part: 'runtime', paths: Object.values(runtimeFiles('kubeadm')), mark: '{}' }),
)

/** Returns the message of a failed turn. */
export const kubeadmFailure = pure(
  (
    { msg = 'the change failed' }: { msg?: string },
    errors: readonly string[],
    outcome: readonly string[],
  ): string => [msg, ...errors, ...outcome].join('\n'),
)
