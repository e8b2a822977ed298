import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { run } from '../run.js'
import { watchDisks } from './disks.js'
import { changes, failures, play, readInventory, writeInventory } from './play.js'

const hosts = ['server-1', 'agent-1']
const noChanges = Object.fromEntries(hosts.map((name) => [name, 0]))
vi.setConfig({ testTimeout: 300_000 })

const files = '/etc/rancher/k3s/files'
let lab: Lab
let folder: string
let site: Server
let address: string

const remote = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: crons.lab.example }
spec: { group: lab.example, names: { kind: Cron } }
---
apiVersion: lab.example/v1
kind: Cron
metadata: { name: nightly }
spec: { at: 2 }
`
const local = `# two documents, the first of them empty
---
apiVersion: v1
kind: ConfigMap
metadata: { name: banner }
data: { text: hello }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { storageClassName: local-path }
`
/** Returns an audit policy for kube-apiserver's `audit-policy-file`. */
const audit = (level: string) => ({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level }] })
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Returns variables that use every feature of the role. */
const allFeatureVars = (): Record<string, unknown> => ({
  cluster_manifests: [
    { file: join(folder, 'local.yaml'), namespace: 'shop' },
    { url: `${address}/crons.yaml`, sha256: sha256(remote) },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: 'front',
        namespace: 'shop',
        labels: { 'svccontroller.k3s.cattle.io/lbpool': 'edge' },
      },
      spec: { type: 'LoadBalancer', ports: [{ port: 443 }] },
    },
  ],
  cluster_charts: [
    {
      name: 'rancher-logging',
      repo: 'http://127.0.0.1:1',
      namespace: 'cattle-logging-system',
      values: { additionalLoggingSources: { k3s: { enabled: true } } },
    },
  ],
  k3s_traefik_values: { deployment: { replicas: 2 } },
  cluster_namespaces: {
    shop: {
      pod_security: 'restricted',
      labels: { team: 'shop' },
      quota: { 'requests.cpu': '4' },
      limits: { cpu: '1' },
    },
    lab: { pod_security: { enforce: 'baseline', version: 'v1.34' } },
  },
  k3s_pod_security: { enforce: 'baseline', warn: 'restricted' },
  k3s_files: { 'audit.yaml': audit('Metadata'), 'users.csv': 'secret,anna,1' },
  k3s_etcdctl_version: 'v3.5.21',
  k3s_etcdctl_dir: folder,
  cluster_node_region: 'north',
})

/** Writes an inventory of one etcd server and one agent with the given variables. */
const inventoryOf = (vars: Record<string, unknown>, agentVars: Record<string, unknown> = {}): string => {
  const inventory = readInventory(lab)
  const { server, agent } = inventory.k3s_cluster.children
  server.hosts = { 'server-1': { ...server.hosts['server-1'], cluster_node_zone: 'a' } }
  agent.hosts = { 'agent-1': { ...agent.hosts['agent-1'], cluster_node_zone: 'b', ...agentVars } }
  Object.assign(inventory.k3s_cluster.vars, {
    server_config_yaml: {
      'cluster-init': true,
      'kube-apiserver-arg': ['v=1', `audit-policy-file=${files}/audit.yaml`],
    },
    cluster_node_labels: { 'node-role.kubernetes.io/worker': 'true' },
    ...vars,
  })
  return writeInventory(lab, 'addons', inventory)
}
const kubectl = async (words: string): Promise<string> =>
  (await lab.exec('server-1', `sudo k3s kubectl ${words}`)).stdout
const object = async (words: string) => JSON.parse(await kubectl(`get ${words} -o json`))
const labels = async (node: string): Promise<Record<string, string>> =>
  (await object(`node ${node}`)).metadata.labels
const serviceLb = (all: Record<string, string>) =>
  Object.keys(all).filter((key) => key.startsWith('svccontroller.k3s.cattle.io/'))

/** Creates a fake etcd release archive that contains etcdctl, and its SHA256SUMS. */
const makeRelease = async (): Promise<void> => {
  const name = 'etcd-v3.5.21-linux-amd64'
  mkdirSync(join(folder, name), { recursive: true })
  const program = '#!/bin/sh\n[ "$1" = version ] && echo "etcdctl version: 3.5.21" || echo "$ETCDCTL_CERT"\n'
  writeFileSync(join(folder, name, 'etcdctl'), program, { mode: 0o755 })
  await run('tar', ['-czf', `${name}.tar.gz`, name], { cwd: folder })
  const sum = createHash('sha256').update(readFileSync(join(folder, `${name}.tar.gz`)))
  writeFileSync(join(folder, 'SHA256SUMS'), `${sum.digest('hex')}  ${name}.tar.gz\n`)
}

beforeAll(async () => {
  lab = openLab(ourLabDir())
  folder = join(lab.dir, 'addons')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'local.yaml'), local)
  await makeRelease()
  site = createServer((_request, response) => response.end(remote))
  await new Promise<void>((resolve) => site.listen(0, '127.0.0.1', resolve))
  address = `http://127.0.0.1:${(site.address() as AddressInfo).port}`
  await Promise.all(hosts.map((name) => lab.fresh(name)))
})

afterAll(async () => {
  await Promise.all(hosts.map((name) => lab.fresh(name)))
  await new Promise((resolve) => site.close(resolve))
})

describe('addons', () => {
  it('are predicted in check mode before the cluster exists', async () => {
    const predicted = await play(inventoryOf(allFeatureVars()), 'cluster', '--check')
    expect(failures(predicted)).toBe('')
    expect(predicted.output).toContain('apply HelmChart kube-system/rancher-logging')
  })

  it('are installed with the cluster, and a second run changes nothing', async () => {
    const inventory = inventoryOf(allFeatureVars(), {
      k3s_servicelb_pool: 'edge',
      k3s_network_policy_log: true,
    })
    expect(failures(await play(inventory, 'cluster'))).toBe('')
    const again = await play(inventory, 'cluster')
    expect(failures(again)).toBe('')
    expect(changes(again)).toEqual(noChanges)
  })

  it('create the requested Kubernetes objects', async () => {
    const chart = await object('helmchart rancher-logging -n kube-system')
    expect(chart.spec).toMatchObject({
      chart: 'rancher-logging',
      targetNamespace: 'cattle-logging-system',
      createNamespace: true,
      valuesContent: expect.stringContaining('enabled: true'),
    })
    const traefik = await object('helmchartconfig traefik -n kube-system')
    expect(traefik.spec.valuesContent).toContain('replicas: 2')
    expect((await object('namespace shop')).metadata.labels).toMatchObject({
      'pod-security.kubernetes.io/enforce': 'restricted',
      'pod-security.kubernetes.io/warn-version': 'latest',
      team: 'shop',
    })
    expect((await object('namespace lab')).metadata.labels).toMatchObject({
      'pod-security.kubernetes.io/enforce-version': 'v1.34',
    })
    expect((await object('resourcequota quota -n shop')).spec.hard).toEqual({ 'requests.cpu': '4' })
    expect((await object('limitrange limits -n shop')).spec.limits).toEqual([
      { type: 'Container', default: { cpu: '1' } },
    ])
    expect((await object('configmap banner -n shop')).data).toEqual({ text: 'hello' })
    expect((await object('crons.lab.example nightly')).spec).toEqual({ at: 2 })
  })

  it('set topology, pool and restricted labels on the nodes', async () => {
    const [server, agent] = [await labels('server-1'), await labels('agent-1')]
    expect(agent).toMatchObject({
      'topology.kubernetes.io/zone': 'b',
      'topology.kubernetes.io/region': 'north',
      'svccontroller.k3s.cattle.io/enablelb': 'true',
      'svccontroller.k3s.cattle.io/lbpool': 'edge',
      'node-role.kubernetes.io/worker': 'true',
    })
    expect(server).toMatchObject({ 'topology.kubernetes.io/zone': 'a' })
    expect(serviceLb(server)).toEqual([])
    const config = await lab.exec('agent-1', 'sudo cat /etc/rancher/k3s/config.yaml.d/*')
    expect(config.stdout).toContain('topology.kubernetes.io/zone=b')
    expect(config.stdout).not.toContain('node-role')
  })

  it('configure Pod Security admission in the API server', async () => {
    const { stdout } = await lab.exec(
      'server-1',
      'sudo stat -c %a /etc/rancher/k3s/psa.yaml; sudo cat /etc/rancher/k3s/psa.yaml /etc/rancher/k3s/config.yaml',
    )
    expect(stdout).toMatch(/^600\n/)
    expect(stdout).toMatch(/enforce: baseline\n.*enforce-version: latest/)
    expect(stdout).toMatch(
      /kube-apiserver-arg:\n +- admission-control-config-file=\/etc\/rancher\/k3s\/psa.yaml\n +- v=1/,
    )
  })

  it('install etcdctl and network policy logging on the hosts', async () => {
    const result = await lab.exec('server-1', 'sudo k3s-etcdctl member list; k3s-etcdctl version')
    expect(result.stdout.trim()).toBe('/var/lib/rancher/k3s/server/tls/etcd/client.crt')
    expect(result.stderr).toMatch(/denied/i)
    const log = await lab.exec(
      'agent-1',
      "sudo sed -n '/^\\[log1\\]/,/^\\[/p' /etc/ulogd.conf; systemctl is-active ulogd2; [ -e /usr/local/bin/etcdctl ] || echo no etcd",
    )
    expect(log.stdout).toMatch(/group=100\n(.*\n)*active\nno etcd$/m)
  })

  it('sync k3s_files to the hosts and restart k3s when the files change', async () => {
    const readHostStates = async () =>
      Promise.all(
        hosts.map(async (name) => {
          const script = `cd ${files} && stat -c "%a %n" * && cat *; systemctl show -P ActiveEnterTimestampMonotonic k3s k3s-agent`
          return (await lab.exec(name, `sudo sh -c '${script}'`)).stdout
        }),
      )
    const [server, agent] = await readHostStates()
    expect(server).toMatch(
      /^600 audit.yaml\n600 users.csv\n.*v1\nkind: Policy\n[\s\S]*level: Metadata\nsecret,anna,1\n/,
    )
    expect(agent).toContain('600 audit.yaml')
    const wanted = { ...allFeatureVars(), k3s_files: { 'audit.yaml': audit('Request') } }
    const agentVars = { k3s_servicelb_pool: 'edge', k3s_network_policy_log: true, k3s_files: {} }
    const changed = await play(inventoryOf(wanted, agentVars), 'cluster', '--diff')
    expect(failures(changed)).toBe('')
    expect(changed.output).not.toMatch(/level: |anna/)
    const [serverAfter, agentAfter] = await readHostStates()
    expect(serverAfter).toMatch(/^600 audit.yaml\napi[\s\S]*level: Request\n\d/)
    expect(agentAfter).toMatch(/^\d+\n/)
    const started = (text = '') => /^\d{3,}$/m.exec(text)?.[0]
    expect(Number(started(serverAfter))).toBeGreaterThan(Number(started(server)))
  })

  it('are removed when no longer requested, except for objects that store data', async () => {
    const { cluster_charts: _, k3s_traefik_values: __, cluster_manifests, ...others } = allFeatureVars()
    const remainingVars = { ...others, cluster_manifests: [(cluster_manifests as unknown[])[2]] }
    const reducedInventory = inventoryOf(remainingVars)
    const touched = await watchDisks(lab, hosts)
    const predicted = await play(reducedInventory, 'addons', '--check', '--diff')
    expect([failures(predicted), await touched()]).toEqual(['', []])
    expect(await kubectl('get helmcharts -n kube-system -o name')).toContain('rancher-logging')
    const removed = await play(reducedInventory, 'addons')
    expect(failures(removed)).toBe('')
    expect(await kubectl('get helmcharts -n kube-system -o name')).not.toContain('rancher-logging')
    expect((await object('helmchartconfig traefik -n kube-system')).spec).toEqual({ failurePolicy: 'abort' })
    expect(await kubectl('get configmaps -n shop -o name')).not.toContain('banner')
    expect(await kubectl('get crons.lab.example -o name')).not.toContain('nightly')
    expect(await kubectl('get persistentvolumeclaims -n shop -o name')).toContain('data')
    expect(removed.output).toContain('PersistentVolumeClaim shop/data is no longer requested')
    expect(await kubectl('get services -n shop -o name')).toContain('front')
    expect(serviceLb(await labels('agent-1'))).toHaveLength(2)
    const again = await play(reducedInventory, 'addons')
    expect(failures(again)).toBe('')
    expect(changes(again)).toEqual(noChanges)
    const absent = { file: join(folder, 'local.yaml'), namespace: 'shop', state: 'absent' }
    const cleared = await play(inventoryOf({ ...remainingVars, cluster_manifests: [absent] }), 'addons')
    expect(failures(cleared)).toBe('')
    expect(await kubectl('get persistentvolumeclaims,services -n shop -o name')).toBe('')
  })

  it('keep secrets out of HelmCharts and their configs, and delete their Secrets with them', async () => {
    const inventory = inventoryOf({
      cluster_charts: [{ name: 'db', repo: 'http://127.0.0.1:1', values: { rootPassword: 'PLANTED' } }],
      k3s_traefik_values: { word: '<%= agent_token %>' },
      agent_token: 'PLANTED-token',
    })
    const secrets = async () =>
      (await object('secrets -A -l tsplay.dev/chart')).items.map(({ data }: { data: object }) =>
        atob(Object.values(data)[0]).trim(),
      )
    const applied = await play(inventory, 'addons', '--diff')
    expect(failures(applied)).toBe('')
    const visible = applied.output + (await kubectl('get helmcharts,helmchartconfigs -A -o json'))
    expect(visible).not.toContain('PLANTED')
    expect(await secrets()).toEqual(['word: PLANTED-token', 'rootPassword: PLANTED'])
    expect(changes(await play(inventory, 'addons'))).toEqual(noChanges)
    expect(failures(await play(inventoryOf({}), 'addons'))).toBe('')
    expect(await secrets()).toEqual([])
  })

  it('refuse a NetworkPolicy that nothing enforces, unless the inventory accepts that', async () => {
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' } }
    const vars = { k3s_network_policy: false, cluster_manifests: [{ ...policy, spec: { podSelector: {} } }] }
    expect(failures(await play(inventoryOf(vars), 'addons'))).toContain('traffic would pass')
    expect(await kubectl('get networkpolicies -o name')).toBe('')
    const accepted = inventoryOf({ ...vars, cluster_allow_unenforced_policies: true })
    expect(failures(await play(accepted, 'addons'))).toBe('')
    expect(await kubectl('get networkpolicies -o name')).toContain('deny')
  })

  it('are rejected on a checksum mismatch, before anything is applied', async () => {
    cpSync(join(folder, 'local.yaml'), join(folder, 'other.yaml'))
    const invalidInventory = inventoryOf({
      cluster_manifests: [join(folder, 'other.yaml'), { url: `${address}/crons.yaml`, sha256: sha256('x') }],
    })
    const refused = await play(invalidInventory, 'addons')
    expect(refused.code).toBe(2)
    expect(failures(refused)).toContain(`the SHA-256 checksum does not match: ${address}/crons.yaml`)
    expect(await kubectl('get configmaps -n default -o name')).not.toContain('banner')
  })
})
