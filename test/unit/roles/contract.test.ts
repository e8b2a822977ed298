import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parse } from 'yaml'

const roles = fileURLToPath(new URL('../../../roles/', import.meta.url))
const read = (path: string) => readFileSync(`${roles}${path}`, 'utf8')
const files = readdirSync(roles, { recursive: true, encoding: 'utf8' }).filter((path) =>
  /\.(yaml|ts|ejs)$/.test(path),
)
const namesIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!)

const sharedRoles = [
  ...['preflight', 'node_prep', 'container_runtime', 'cgroup_driver', 'firewall', 'api_vip'],
  ...['kube_node', 'kube_remove', 'kube_status', 'kube_verify', 'kube_reboot', 'kube_rolling'],
]

/** The names of all k3s roles, variables, results, functions and modules. */
const k3sNames = new Set(
  files
    .filter((path) => /^k3s_/.test(path))
    .flatMap((path) => [
      path.split('/')[0]!,
      ...namesIn(path, /\/library\/(\w+)/g),
      ...(/\/(vars|defaults)\/main/.test(path) ? Object.keys(parse(read(path)) ?? {}) : []),
      ...namesIn(read(path), /(?:register:|^export const) (k3s\w+)/gm),
    ]),
)
// Both the shared roles and the k3s roles define these names.
for (const name of [
  'airgap_dir',
  'backup_dir',
  'cluster_drain_timeout',
  'cluster_reboot_timeout',
  'discard_settings',
  'kube_host_ports',
  'min_days',
  'min_uptime',
  'registries_config_yaml',
])
  k3sNames.delete(name)
// Options of restore.yaml, which the diagnosis only prints.
for (const name of ['delete_stale', 'snapshot_token_file']) k3sNames.delete(name)

it.each(sharedRoles)('%s depends only on kube_cluster', (role) => {
  expect(parse(read(`${role}/meta/main.yaml`)).dependencies).toEqual(['kube_cluster'])
})

it.each([...sharedRoles, 'kube_common'])('%s uses no name defined by a k3s role', (role) => {
  const used = files
    .filter((path) => path.startsWith(`${role}/`) && !path.includes('/meta/'))
    .flatMap((path) =>
      namesIn(read(path), /\b(facts\.k3s|[a-z0-9]+_\w+|k3s[A-Z]\w+)\b/g)
        .filter((name) => name === 'facts.k3s' || k3sNames.has(name))
        .map((name) => `${path}: ${name}`),
    )
  expect(k3sNames).toContain('k3s_binary_path')
  expect(used).toEqual([])
})

it.each(['k3s', 'kubeadm'])('%s defines exactly the variables that the shared roles read', (distribution) => {
  const contract = read('kube_common/vars/main/record.yaml') + read('kube_common/defaults/main.yaml')
  const expected = namesIn(contract, /kube_distribution \+ '(\w+)'/g).map((name) => distribution + name)
  expect(Object.keys(parse(read(`${distribution}_cluster/vars/main/record.yaml`))).sort()).toEqual(
    expected.sort(),
  )
})

const steps = readdirSync(`${roles}kube_cluster/tasks/steps`)

it.each(['k3s', 'kubeadm'])('kube_cluster includes every step of %s', (distribution) => {
  const included = steps.filter((step) =>
    read(`kube_cluster/tasks/steps/${step}`).includes(`${distribution}_cluster`),
  )
  expect(readdirSync(`${roles}${distribution}_cluster/tasks/steps`)).toEqual(included)
})

it('docs/contributing/distributions.md lists the steps', () => {
  const listed = namesIn(read('../docs/contributing/distributions.md'), /^\| `([a-z-]+)` \|/gm)
  expect(listed.map((step) => `${step}.yaml`).sort()).toEqual(steps.toSorted())
})
