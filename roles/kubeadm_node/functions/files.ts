import { pure } from 'tsplay'
import {
  ignoredChecks,
  initDocuments,
  joinDocument,
  kubeletDocument,
  kubeletFiles,
  upgradeDocument,
  yamlOf,
} from 'tsplay/roles/lib/kubeadm/documents.js'
import type { NodeSettings } from 'tsplay/roles/lib/kubeadm/types.js'

type Input = { kubeadm_settings: NodeSettings }

/** Returns kubeadm's configuration files and patches. The patches are numbered, because kubeadm applies them in name order. */
export const kubeadmConfigFiles = pure(({ kubeadm_settings: node }: Input) =>
  [
    ...(node.server ? [['init.yaml', yamlOf(...initDocuments(node))]] : []),
    ['join.yaml', yamlOf(joinDocument(node))],
    ['upgrade.yaml', yamlOf(upgradeDocument(node))],
    ...node.patches.map(({ target, type = 'strategic', patch }, at) => [
      `patches/${target}${String(at).padStart(3, '0')}+${type}.yaml`,
      yamlOf(patch),
    ]),
  ].map(([name, content]) => ({ dest: `/etc/kubernetes/tsplay/${name}`, content })),
)

export const kubeadmMountedFiles = pure(({ kubeadm_settings: { files } }: Input) =>
  Object.entries(files).map(([name, value]) => ({
    dest: `/etc/kubernetes/pki/tsplay/${name}`,
    content: typeof value === 'string' ? value : yamlOf(value),
  })),
)

export const kubeadmKubeletFiles = pure(({ kubeadm_settings: node }: Input) => kubeletFiles(node))

export const kubeadmIgnoredChecks = pure(({ kubeadm_settings: node }: Input) => ignoredChecks(node))

/** Renders the init and kubelet documents of a node, for `kubeadm config validate`. */
export const kubeadmAllDocuments = pure(({ kubeadm_settings: node }: Input) =>
  yamlOf(...initDocuments(node), kubeletDocument(node)),
)

/** Renders the bootstrap kubeconfig that a new kubelet uses to request its certificate. */
export const kubeadmBootstrapConfig = pure((server: string, ca: string, token: string) =>
  yamlOf({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: 'cluster',
        cluster: { server, 'certificate-authority-data': Buffer.from(`${ca}\n`).toString('base64') },
      },
    ],
    users: [{ name: 'bootstrap', user: { token } }],
    contexts: [{ name: 'bootstrap', context: { cluster: 'cluster', user: 'bootstrap' } }],
    'current-context': 'bootstrap',
  }),
)
