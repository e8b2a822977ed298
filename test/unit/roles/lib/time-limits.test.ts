import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { toPlain } from '../../../../runner/syntax/read.js'
import { read } from '../../syntax/support.js'

const root = resolve(import.meta.dirname, '../../../..')
const filesOf = (dir: string, pattern: RegExp) =>
  readdirSync(`${root}/${dir}`, { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name) && !name.includes('/meta/'))
    .map((name) => ({ path: `${dir}/${name}`, text: readFileSync(`${root}/${dir}/${name}`, 'utf8') }))

type Mapping = Record<string, unknown>
const mappingsIn = (value: unknown): Mapping[] =>
  typeof value === 'object' && value !== null
    ? [value as Mapping, ...Object.values(value).flatMap(mappingsIn)]
    : []

const yamlFiles = [...filesOf('roles', /\.yaml$/), ...filesOf('playbooks', /\.yaml$/)]
const entries = yamlFiles.flatMap(({ path, text }) =>
  mappingsIn(toPlain(read(text).node!)).flatMap((parent) =>
    Object.entries(parent).map(([key, value]) => ({ path, parent, key, value })),
  ),
)

it('every time limit and retry count scales with cluster_timeout_factor', () => {
  // A value may refer to another timeout variable, because that variable's definition is checked too.
  const scaledByFactor = /cluster_timeout_factor|_timeout\b(?! \?\? \d+ %>)/
  // A mapping declares an option.
  const limits = entries.filter(
    ({ key, value }) => /timeout$|retries$/.test(key) && !(value instanceof Object),
  )
  const fixed = limits.filter(
    ({ value }) => value !== null && value !== 0 && !scaledByFactor.test(String(value)),
  )
  expect(limits.length).toBeGreaterThan(200)
  expect(fixed.map(({ path, key, value }) => `${path}: ${key}: ${value}`)).toEqual([])
})

it('no task or play relies on the default time limit of its module', () => {
  // `service` and `systemd` are exempt: systemd times out long before the default timeout of these modules.
  const modules = {
    timeout:
      /^(k8s_(node|manifest|wait)|(k3s|kubeadm)_cluster_(info|settings)|kube_(list|record|patch|delete|cordon|vacate|await_workloads|workloads|held_pods|silent_nodes|former_servers)|k3s_(start|leave|docker_cluster|docker_remove)|kube_verify|kubeadm_(leave|quorum)|wait_for|uri|get_url)$/,
    lock_timeout: /^(package|apt|dnf)$/,
    gather_timeout: /^(setup|kube_installation)$/,
    reboot_timeout: /^reboot$/,
  }
  const missing = entries.filter(({ path, parent, key, value }) => {
    if (key === 'gather_facts') return value === true && !parent.gather_timeout
    if (key === 'until') return !parent.retries
    const limit = Object.entries(modules).find(([, names]) => names.test(key))?.[0]
    const isModule = limit !== undefined && typeof value !== 'string' && /\/tasks\/|^playbooks/.test(path)
    return isModule && !(value as Mapping | null)?.[limit]
  })
  expect(missing.map(({ path, key }) => `${path}: ${key}`)).toEqual([])
})

it('only the known commands have a fixed time limit', () => {
  const fixed = /(--(request-)?timeout|--max-time|\btimeout( -s KILL)?)[= ][1-9]/
  const files = [...yamlFiles, ...filesOf('roles', /\.(sh|ts)$/)].filter(({ text }) => fixed.test(text))
  expect(files.map(({ path }) => path).sort()).toEqual([
    // The module `k8s` ignores the result of this wait, and no role calls it.
    'roles/lib/kubernetes/k8s-apply.ts',
    // This is a polling interval: the task repeats the script until conformance_timeout.
    'roles/node_conformance/files/wait.sh',
  ])
})

it('no retry loop ends after a fixed number of attempts', () => {
  const fixed = entries.filter(
    ({ key, value }) => key === 'until' && /attempts\b[^>]*>=? \d/.test(String(value)),
  )
  expect(fixed.map(({ path }) => path)).toEqual([])
})

it('every wait has a variable', () => {
  const limits = entries.flatMap(({ path, key, value }) => {
    if (/^(wait_for|k8s_wait)$/.test(key)) return [{ path, limit: (value as Mapping).timeout }]
    return /^(retries|(lock|gather|reboot)_timeout)$/.test(key) ? [{ path, limit: value }] : []
  })
  const unnamed = limits.filter(({ limit }) => /^<%= \d/.test(String(limit)))
  expect(unnamed.map(({ path }) => path).sort()).toEqual(
    [
      // These test a port or a node once, and the run continues in either case.
      'roles/kube_remove/tasks/remove-nodes.yaml',
      'roles/k3s_service/tasks/start-early.yaml',
      // These repeat a failed request a few times.
      'roles/k3s_service/tasks/binary/download.yaml',
      'roles/k3s_agent/tasks/join-token.yaml',
      'roles/firewall/tasks/web-ports.yaml',
      'roles/kube_addons/tasks/traefik/hand-over.yaml',
    ].sort(),
  )
})
