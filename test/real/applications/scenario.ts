import assert from 'node:assert/strict'
import { join } from 'node:path'
import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { offerUpdates } from '../../lab/traits/updates.js'
import { eventually } from '../driver/eventually.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { removeNameServers } from '../k3s/services.js'
import { LossyCluster } from '../losses/cluster.js'
import { busybox } from '../shared/canaries.js'
import { request, whileServing } from './client.js'
import { applyObjects, deployment, onlyOn, page, placeSite } from './site.js'

const servers = ['server-1', 'server-2', 'server-3']

const sizes = (cluster: LossyCluster) =>
  cluster.kubectl(
    "-n kube-system get deployments -o 'jsonpath={range .items[*]}{.metadata.name}={.spec.replicas}{.metadata.annotations.tsplay\\.dev/former-replicas} {end}'",
  )

const nodesOf = (cluster: LossyCluster, selector: string) =>
  cluster.kubectl(`get pods -A -l ${selector} -o 'jsonpath={.items[*].spec.nodeName}'`)

const bootTime = (cluster: LossyCluster, host: string) => cluster.sh(host, 'cut -d " " -f 22 /proc/1/stat')

/** Runs a command while the client sends requests. Both replicas begin on `node`. */
async function serveThrough(cluster: LossyCluster, node: string, line: string): Promise<void> {
  const before = await sizes(cluster)
  await placeSite(cluster, node)
  await whileServing(cluster, line, () => cluster.tsplay([...line.split(' '), '--yes']))
  assert.equal(await sizes(cluster), before)
}

async function create(
  cluster: LossyCluster,
  servers: readonly string[],
  vars: Record<string, unknown>,
): Promise<void> {
  cluster.describe(servers, ['agent-1', 'agent-2'])
  cluster.set(vars)
  await cluster.tsplay(['apply', '--yes'])
}

const reboot = (cluster: LossyCluster) => serveThrough(cluster, 'agent-1', 'reboot --drain')

/** One workload crashes wherever it moves, and another has crashed before. */
async function crashes(cluster: LossyCluster): Promise<void> {
  const image = await busybox(cluster, 'agent-1')
  await cluster.kubectl('delete deployment site --ignore-not-found')
  await onlyOn(cluster, 'agent-1', async () => {
    await applyObjects(cluster, deployment('picky', image, 1, '[ $NODE = agent-1 ]'))
    await applyObjects(cluster, deployment('broken', image, 2, 'false'))
    await cluster.kubectl('rollout status deployment/picky --timeout=120s')
  })
  const words = ['reboot', 'agent-1', 'agent-2', '--drain', '--yes']
  const next = await bootTime(cluster, 'agent-2')
  const { output } = await cluster.tsplay([...words, '--workload-wait', '40'], { exitCodes: [2] })
  const flat = output.replace(/\s+/g, ' ')
  assert.match(flat, /default\/picky: down while their only pod moves/)
  assert.match(
    flat,
    /Deployment default\/picky has 0 of 1 ready pods \(pod picky-\S+ on \S+: (CrashLoopBackOff|exit code 1)/,
  )
  assert.doesNotMatch(flat, /default\/broken/)
  assert.equal(await bootTime(cluster, 'agent-2'), next)

  await cluster.kubectl('delete deployment picky')
  await cluster.tsplay(words)
  assert.notEqual(await bootTime(cluster, 'agent-2'), next)
  await cluster.kubectl('delete deployment broken')
}

/** Both pods of a StatefulSet are on one node, and one of them is ready at every moment. */
async function ordered(cluster: LossyCluster): Promise<void> {
  const manifest = deployment('store', await busybox(cluster, 'agent-1'), 2, 'sleep 5').replace(
    'Deployment',
    'StatefulSet',
  )
  await onlyOn(cluster, 'agent-1', async () => {
    await applyObjects(cluster, manifest)
    await cluster.kubectl('rollout status statefulset/store --timeout=120s')
  })
  const watch = "get statefulset store --watch -o 'jsonpath={.status.readyReplicas}.'"
  await cluster.sh(
    'server-1',
    `systemd-run --unit=watch-store sh -c "${cluster.kubectlCommand} ${watch} >/run/store"`,
  )
  await cluster.tsplay(['reboot', 'agent-1', '--drain', '--yes'])
  const counts = await cluster.sh('server-1', 'systemctl stop watch-store; cat /run/store')
  assert.match(counts, /^(2\.)+(1\.)+(2\.)+(1\.)+(2\.)+$/)
  await cluster.kubectl('delete statefulset store')
}

/** A run is killed while Traefik has its second pod. */
async function killed(cluster: LossyCluster): Promise<void> {
  const before = await sizes(cluster)
  const node = await nodesOf(cluster, 'app.kubernetes.io/name=traefik')
  let isDoubled = false
  const watching = eventually(async () => assert.match(await sizes(cluster), /traefik=21/)).then(() => {
    isDoubled = true
  })
  await cluster.killWhen('reboot', () => isDoubled, `--node=${node}`)
  await watching
  await cluster.status()
  assert.equal(cluster.firstCommand[0], 'reboot')
  await cluster.tsplay([...cluster.firstCommand, '--yes'])
  await cluster.tsplay(['status', '--strict'])
  assert.equal(await sizes(cluster), before)
}

/** The virtual address serves the site, also after its server is lost. */
async function address(cluster: LossyCluster): Promise<void> {
  const vip = String(cluster.vars.api_vip)
  const serves = () =>
    eventually(async () => {
      for (const scheme of ['http', 'https']) assert.equal(await request(`${scheme}://${vip}/`), page)
    })
  await placeSite(cluster, 'agent-1', 0)
  await onlyOn(cluster, 'agent-1', async () => {
    await cluster.kubectl('-n kube-system delete pods -l app.kubernetes.io/name=traefik')
    await cluster.kubectl('-n kube-system rollout status deployment/traefik --timeout=120s')
  })
  await serves()
  const addresses = await cluster.onAll('ip -o address', cluster.servers)
  const holder = cluster.servers[addresses.findIndex((lines) => lines.includes(` ${vip}/`))]!
  await cluster.cut([holder])
  await serves()
  await cluster.boot([holder])
  await eventually(() => cluster.tsplay(['status', '--strict']))
}

export const k3sApplications: Scenario<LossyCluster> = {
  lab: { nodes: 6, servers: 3, k3s: options.k3s },
  async prepare(lab) {
    const cluster = new LossyCluster(lab)
    await cluster.onAll('apt-get update && apt-get install --yes --download-only haproxy keepalived', servers)
    await Promise.all(lab.hosts.map(({ name }) => lab.install(name, 'ufw')))
    removeNameServers(
      lab,
      lab.hosts.map(({ name }) => name),
    )
    await isolateNetwork(lab.dir, stateOf(lab.dir))
  },
  open: (lab) => new LossyCluster(lab),
  steps: {
    create: (cluster) =>
      create(cluster, servers, {
        k3s_disable: ['metrics-server', 'local-storage'],
        api_vip: `${stateOf(cluster.lab.dir).subnet}.5`,
        cluster_upgrade_drain: 'always',
      }),
    reboot,
    async patch(cluster) {
      await cluster.onAll(offerUpdates(true))
      await serveThrough(cluster, 'server-2', 'patch')
      await cluster.onAll('rm /etc/apt/apt.conf.d/99-updates')
    },
    async upgrade(cluster) {
      const version = cluster.lab.releases.at(-1)!
      cluster.set({ k3s_version: version, airgap_dir: join(cluster.lab.dir, 'k3s', version) })
      await serveThrough(cluster, 'server-1', 'upgrade')
    },
    rejoin: (cluster) => serveThrough(cluster, 'agent-2', 'reset agent-2 --rejoin'),
    async replace(cluster) {
      cluster.addAgent('agent-3')
      await serveThrough(cluster, 'agent-2', 'replace --pool agent --old agent-2 --replicas 2')
    },
    async scale(cluster) {
      await serveThrough(cluster, 'agent-3', 'scale --pool agent --replicas 1')
      cluster.unlist(['agent-3'])
      await cluster.tsplay(['scale', '--pool', 'agent', '--replicas', '2', '--yes'])
    },
    address,
    killed,
    crashes,
  },
}

export const kubeadmApplications: Scenario<LossyCluster> = {
  lab: { nodes: 3, servers: 1, kubeadm: true, k3s: '' },
  open: (lab) => new LossyCluster(lab),
  steps: {
    create: (cluster) =>
      create(cluster, ['server-1'], { firewall_api_from: [`${stateOf(cluster.lab.dir).subnet}.1`] }),
    reboot,
    ordered,
    crashes,
  },
}
