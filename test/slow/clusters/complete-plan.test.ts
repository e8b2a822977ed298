import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'

const lab = openLab(ourLabDir())
const hosts = ['server-1', 'agent-1']
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const resetHosts = () => Promise.all(hosts.map((name) => lab.fresh(name)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
children.agent.hosts = { 'agent-1': children.agent.hosts['agent-1']! }

function file(name: string, content: unknown): string {
  writeFileSync(join(lab.dir, name), JSON.stringify(content))
  return join(lab.dir, name)
}

const map = (name: string, n: number) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'default' },
  data: { n: `${n}` },
})

/** The nth value of each variable. */
const values: Record<string, (n: number) => unknown> = {
  node_prep_packages: (n) => ['tree', 'ed', 'bc', 'dc'].slice(0, n),
  node_prep_sysctls: (n) => ({ 'net.ipv4.tcp_keepalive_time': 600 + n }),
  firewall_api_from: (n) => [`192.0.2.${n}`],
  firewall_between_nodes: (n) => [`${9100 + n}/tcp`],
  server_config_yaml: (n) => `kube-apiserver-arg: [max-requests-inflight=${500 + n}]`,
  agent_config_yaml: (n) => `kubelet-arg: [max-pods=${90 + n}]`,
  extra_service_envs: (n) => [`SHOP_PASSWORD=planted-secret-${n}`],
  k3s_files: (n) => ({ 'own.conf': `planted-secret-${n}` }),
  k3s_pod_security: (n) => ({ enforce: n % 2 ? 'baseline' : 'restricted' }),
  registries_config_yaml: (n) => `mirrors: { docker.io: { endpoint: ['https://mirror-${n}.invalid'] } }`,
  containerd_config_extra: (n) => `[debug]\nuid = ${n}\n`,
  cluster_pause_image: (n) => `registry.invalid/pause:${n}`,
  cluster_node_labels: (n) => ({ [`rack-${n}`]: 'yes' }),
  cluster_node_taints: (n) => [`slow-${n}=true:PreferNoSchedule`],
  cluster_node_zone: (n) => `zone-${n}`,
  cluster_namespaces: (n) => ({ [`shop-${n}`]: {} }),
  cluster_manifests: (n) => [
    map(`listed-${n}`, n),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'shop' },
      stringData: { db: `planted-secret-${n}` },
    },
  ],
  extra_manifests: (n) => [file('planned.yaml', map('extra', n))],
  k3s_traefik_values: (n) => ({ deployment: { replicas: n } }),
  user_kubectl: () => true,
}

/** Prints `NAME|VALUE` for each file, package, kernel setting and firewall rule. */
const hostScript = String.raw`find /etc /home /usr/local /var/lib/rancher/k3s/server/manifests /var/lib/rancher/k3s/agent/etc ! -type d -printf '%p|%m %u %l\n' -type f \
  -exec md5sum {} + 2>/dev/null | sed -E 's/^([0-9a-f]{32})  (.*)/\2|\1/; s,^/home/debian,~,'
dpkg-query -W | tr '\t' '|'
sysctl net.ipv4 2>/dev/null | sed 's/ = /|/'
ufw show added | sed -n 's/^ufw allow from \([^ ]* to any port [^ ]*\) .*/\1|/p'`

/** The records of tsplay, and the files that ufw, dpkg, systemd and k3s generate from a named change. */
const derived =
  /\/\.tsplay|ConfigMap kube-system\/tsplay-|^\/etc\/(ufw\/user6?\.rules|alternatives\/|systemd\/system\/[\w.-]+\.wants\/)|agent\/etc\/containerd\/(config\.toml|certs\.d\/.*)$/

/** Returns `NAME|VALUE|PLACE` for all that the hosts and the API have. */
async function snapshot(): Promise<Set<string>> {
  const ofHosts = await Promise.all(
    hosts.map(async (host) => (await sh(host, hostScript)).split('\n').map((line) => `${line}|${host}`)),
  )
  const kinds = 'nodes,namespaces,configmaps,secrets,helmcharts,helmchartconfigs'
  const ofApi: string[] = []
  for (const { kind, metadata, spec, data } of JSON.parse(
    await sh('server-1', `k3s kubectl get ${kinds} -A -o json`),
  ).items) {
    const { name, namespace, labels = {} } = metadata
    if (kind !== 'Node')
      ofApi.push(`${kind} ${namespace ? `${namespace}/` : ''}${name}|${JSON.stringify([labels, spec, data])}`)
    else {
      for (const [key, value] of Object.entries(labels)) ofApi.push(`label ${key}|${value}|${name}`)
      for (const { key, value } of spec.taints ?? []) ofApi.push(`${key}|${value}|${name}`)
    }
  }
  return new Set([...ofHosts.flat(), ...ofApi])
}

/** Runs `tsplay apply`, and returns its plan. */
async function apply(...words: string[]): Promise<string> {
  const played = await play(writeInventory(lab, 'complete-plan', inventory), 'apply', ...words)
  expect(failures(played)).toBe('')
  return played.events
    .find((event) => event.type === 'run_finished')!
    .summaries!.at(-1)!
    .lines.join('\n')
}

beforeAll(async () => {
  await resetHosts()
  Object.assign(vars, { firewall_enable: true, user_kubectl: false })
  await apply('--yes')
  // The plan names a package, but not its dependencies and files.
  await lab.install('server-1', 'nftables')
})
afterAll(resetHosts)

const names = Object.keys(values)
const seed = process.env.TSPLAY_RANDOM_SEED ?? '1'
const pairs = Array.from({ length: 10 }, (_, at) => {
  const rank = (name: string) => createHash('sha256').update(`${seed} ${at} ${name}`).digest().readUInt32BE()
  return names
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, 2)
    .join(' ')
})
const edits = new Map<string, number>()

it.each([...names, ...pairs])('the plan names each effect of %s', async (edited) => {
  for (const name of edited.split(' ')) {
    edits.set(name, (edits.get(name) ?? 0) + 1)
    vars[name] = values[name]!(edits.get(name)!)
  }
  const before = await snapshot()
  const plan = await apply('--yes')
  const after = await snapshot()
  const differences = [...before, ...after]
    .filter((line) => before.has(line) !== after.has(line))
    .map((line) => line.split('|')[0]!)
    .filter((name) => !derived.test(name))
  expect(differences).not.toEqual([])
  expect(
    differences.filter((name) => !plan.includes(name)),
    plan,
  ).toEqual([])
  expect(plan).not.toContain('planted-secret')
})

it('the next plan is empty', async () => {
  expect(await apply()).toMatch(/No changes\.$/)
})
