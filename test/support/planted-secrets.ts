import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Returns a marker for one setting. A leak shows the setting's name. `round` changes all markers, for the old side of diffs. */
const markers =
  (round: number) =>
  (name: string): string =>
    `PLANT${round}${name}`

/** The settings that both distributions have. `address` is a host of the lab. */
function sharedSecrets(plant: (name: string) => string, address: string) {
  return {
    extra_install_envs: {
      CONTAINERD_HTTPS_PROXY: `http://bob:${plant('proxy')}@${address}:3128`,
      CONTAINERD_ANY: plant('install'),
    },
    registries_config_yaml: {
      mirrors: { 'planted.example': { endpoint: [`https://${address}:5000`] } },
      configs: { [`${address}:5000`]: { auth: { username: 'bob', password: plant('registry') } } },
    },
    cluster_manifests: [
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'planted', namespace: 'default' },
        stringData: { any: plant('secret') },
      },
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'planted', namespace: 'default' },
        data: { url: `postgres://app:${plant('map')}@db/app`, 'app.ini': `password = ${plant('ini')}\n` },
      },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: `planted-${plant('').slice(5)}`, namespace: 'default' },
        spec: {
          nodeSelector: { planted: 'nowhere' },
          containers: [
            {
              name: 'app',
              image: 'app',
              args: [`--api-key=${plant('podarg')}`],
              env: [{ name: 'LICENSE', value: plant('podenv') }],
            },
          ],
        },
      },
    ],
  }
}

/** Returns variables with a marker in each setting of k3s that can hold a secret. */
export function k3sSecrets(round: number, address: string): Record<string, unknown> {
  const plant = markers(round)
  const shared = sharedSecrets(plant, address)
  const login = (name: string) => `https://bob:${plant(name)}@${address}`
  return {
    ...shared,
    // These two cannot change in a running cluster.
    token: markers(0)('token-0123456789'),
    agent_token: markers(0)('agent-0123456789'),
    extra_service_envs: [
      `AWS_SECRET_ACCESS_KEY=${plant('aws')}`,
      `CONTAINERD_HTTP_PROXY=http://${plant('user')}@${address}:3128`,
      `CONTAINERD_ALL_PROXY=bob:${plant('bare')}@${address}:3128`,
      `MYSQL_PWD=${plant('mysql')}`,
      `API_TOKEN=aa ${plant('words')}`,
      `OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer ${plant('otel')}`,
      `license=${plant('lower')}`,
    ],
    server_config_yaml: {
      'etcd-s3-secret-key': plant('s3key'),
      'etcd-s3-access-key': plant('s3id'),
      'etcd-s3-endpoint': login('s3url'),
      'kube-apiserver-arg': [`oidc-client-secret=${plant('oidc')}`],
      'etcd-s3-session-token': plant('session'),
      'etcd-s3-proxy': `http://${plant('s3proxy')}@${address}:3128`,
    },
    agent_config_yaml: `kubelet-arg:\n  - bootstrap-password=${plant('kubelet')}\nkube-proxy-arg: [api-key=${plant('agentarg')}]\n`,
    registries_config_yaml: {
      ...shared.registries_config_yaml,
      mirrors: { 'docker.io': { endpoint: [`${login('mirror')}:5000`] } },
    },
    containerd_config_extra: `[plugins."io.containerd.cri.v1.images".registry.configs."r".auth]\n  password = "${plant('toml')}"\n`,
    cluster_charts: [
      {
        name: 'db',
        repo: `https://${address}/charts`,
        username: 'reader',
        password: plant('repo'),
        values: {
          // A value that is not secret makes the diff show the others.
          round,
          auth: { password: plant('chart'), rootPassword: plant('root') },
          extraEnv: [{ name: 'ANY', value: plant('chartenv') }],
        },
      },
    ],
    k3s_traefik_values: `env:\n  - name: CF_DNS\n    value: ${plant('traefik')}\n`,
    k3s_files: { 'hook.yaml': { users: [{ user: { token: plant('file') } }] } },
    k3s_mirror: login('download'),
    k3s_channel_url: login('channel'),
    k3s_etcdctl_mirror: login('etcdctl'),
    node_prep_selinux_repository: login('selinux'),
  }
}

/** Returns variables with a marker in each setting of kubeadm that can hold a secret, and that a running cluster accepts. */
export function kubeadmSecrets(round: number, address: string): Record<string, unknown> {
  const plant = markers(round)
  const env = (name: string) => [{ name: 'LICENSE', value: plant(name) }]
  return {
    ...sharedSecrets(plant, address),
    kubeadm_files: { 'hook.yaml': { users: [{ user: { token: plant('file') } }] } },
    kubeadm_cluster_config: {
      scheduler: {
        extraEnvs: [...env('env'), { name: 'HTTP_PROXY', value: `http://${plant('user')}@proxy` }],
      },
    },
    kubeadm_patches: [
      {
        target: 'kube-controller-manager',
        patch: { spec: { containers: [{ name: 'kube-controller-manager', env: env('patch') }] } },
      },
    ],
  }
}

/** Returns the options that write each kind of report into a folder. */
export const allReports = (folder: string, name: string): string[] => [
  ...['html', 'junit', 'trace'].map((kind) => `--report=${kind}=${join(folder, `${name}.${kind}`)}`),
  `--journal=${join(folder, 'journal')}`,
  '--diff',
  '-vv',
]

/** Asserts that no marker is in any file of a folder, as text or in base64. */
export function assertNoMarkers(folder: string): void {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  )
  const leaks = files.flatMap((entry) => {
    const text = readFileSync(join(entry.parentPath, entry.name), 'utf8')
    return [...text.matchAll(/PLANT\w+|UExBTl|BMQU5U|QTEFOV/g)].map(
      ({ index }) => `${entry.name}: ${text.slice(Math.max(0, index - 80), index + 20)}`,
    )
  })
  assert.deepEqual([...new Set(leaks)].slice(0, 30), [])
}
