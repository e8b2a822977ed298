import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { sleep, waitFor } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readCluster } from '../driver/inventory.js'
import { removeNameServers } from '../k3s/services.js'
import { busyboxOfK3s } from '../shared/canaries.js'
import { changesNothing, runWith, type Steps } from './hosts.js'
import { applyMachines, sources, writeSettings } from './terraform.js'

const [server, blue, green] = [['server-1'], ['agent-1', 'agent-2'], ['agent-3', 'agent-4']]
const nodePort = 30080
const command = [...sources, 'replace.yaml', '-e', 'pool=web', '-e', 'old=blue']

const isKubeadm = ({ lab }: Cluster) => stateOf(lab.dir).kubeadm !== undefined
const kubectlOf = (cluster: Cluster) =>
  isKubeadm(cluster) ? 'kubectl --kubeconfig=/etc/kubernetes/admin.conf' : 'k3s kubectl'
const kubectl = (cluster: Cluster, words: string) => cluster.sh('server-1', `${kubectlOf(cluster)} ${words}`)

/** Returns the nodes of the pool as `NAME STATUS` lines. */
const pool = async (cluster: Cluster) =>
  (await kubectl(cluster, 'get nodes -l pool=web --no-headers'))
    .split('\n')
    .map((line) => line.split(/\s+/, 2).join(' '))
const ready = (hosts: readonly string[]) => hosts.map((host) => `${host} Ready`)

const deployment = (image: string) => `apply -f - <<'END'
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 8080, nodePort: ${nodePort} }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      nodeSelector: { pool: web }
      # httpd ignores SIGTERM as process 1, so it answers until kube-proxy has dropped it.
      terminationGracePeriodSeconds: 10
      containers:
        - name: main
          image: "${image}"
          command: [sh, -c, "echo hello >/dev/shm/index.html && exec httpd -f -p 8080 -h /dev/shm"]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 }
END`

/** Sends a request to the Deployment on a new connection. Returns the response body or the error message. */
const requestDeployment = (cluster: Cluster): Promise<string> =>
  new Promise<string>((resolve, reject) => {
    const options = { agent: false, signal: AbortSignal.timeout(10_000) }
    get(`http://${cluster.addressOf('server-1')}:${nodePort}/`, options, (response) =>
      resolve(text(response)),
    ).on('error', reject)
  }).catch((error: Error) => error.message)

/** Returns the number of Ready, uncordoned nodes after each event in the output of `kubectl get --watch`. */
function usableNodeCounts(events: string): number[] {
  const usable = new Map<string, boolean>()
  return events
    .trim()
    .split('\n')
    .map((line) => {
      const [event, name, status] = line.split(/\s+/)
      usable.set(name!, event !== 'DELETED' && status === 'Ready')
      return [...usable.values()].filter(Boolean).length
    })
}

/** Runs `work`, and asserts that no request to the Deployment fails and the usable nodes never drop below the pool size. */
async function expectNoDowntime(
  cluster: Cluster,
  work: (events: () => string) => Promise<void>,
): Promise<void> {
  const events = () => readFileSync(cluster.pathOn('server-1', '/root/events'), 'utf8')
  const watch = `${kubectlOf(cluster)} get nodes -l pool=web --no-headers --watch --output-watch-events`
  await cluster.sh(
    'server-1',
    `: >/root/events; systemd-run --collect --unit watch sh -c '${watch} >/root/events'`,
  )
  const before = (await pool(cluster)).length
  await eventually(async () => assert.ok(events().split('\n').length > before))
  const responses: string[] = []
  let done = false
  const polling = (async () => {
    for (; !done; await sleep(200)) responses.push(await requestDeployment(cluster))
  })()
  try {
    await work(events)
    await cluster.sh('server-1', 'systemctl is-active watch')
  } finally {
    done = true
    await polling
    await cluster.sh('server-1', 'systemctl stop watch || :')
  }
  const fewest = Math.min(...usableNodeCounts(events()).slice(before - 1))
  const failed = responses.filter((response) => response !== 'hello\n')
  console.log(`  ${responses.length} requests, ${failed.length} failed; at least ${fewest} usable nodes`)
  assert.deepEqual(failed, [])
  assert.ok(fewest >= blue.length, events())
}

export const replacement: Steps = {
  /** Creates a cluster with a firewall and the `web` pool from OpenTofu's output, then adds the green hosts in OpenTofu. */
  async create(cluster) {
    const { lab } = cluster
    if (!isKubeadm(cluster)) {
      await Promise.all(lab.hosts.map(({ name }) => lab.install(name, 'ufw')))
      await isolateNetwork(lab.dir, stateOf(lab.dir))
      removeNameServers(lab, [...server, ...blue, ...green])
    }
    const distributionVars = isKubeadm(cluster)
      ? {}
      : { k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'] }
    writeSettings(cluster, {
      ...distributionVars,
      firewall_enable: true,
      cluster_pool_sizes: { web: blue.length },
    })
    await applyMachines(cluster, { server, blue })
    await runWith(cluster, 0, ...sources, 'cluster.yaml')
    const image =
      readCluster(lab.inventoryPath).vars?.cluster_verify_image ??
      (isKubeadm(cluster) ? 'busybox:1.37.0' : await busyboxOfK3s(cluster, 'agent-1'))
    await kubectl(cluster, deployment(String(image)))
    await eventually(async () => assert.match(await kubectl(cluster, 'get deployment web'), /2\/2/))
    await eventually(async () => assert.equal(await requestDeployment(cluster), 'hello\n'))
    await cluster.runFailing(['pool', 'web', 'add 2'], command)
    await applyMachines(cluster, { server, blue, green })
  },

  /** Checks that check mode and an invalid --limit change nothing, and that no node is removed while a new host is down. */
  async guards(cluster) {
    assert.match(await runWith(cluster, 0, ...command, '--check'), /web afterwards: agent-3, agent-4/)
    await cluster.runFailing(['pool', '--limit', 'agent-3, agent-4'], [...command, '--limit', 'server,blue'])
    assert.deepEqual(await pool(cluster), ready(blue))
    await cluster.lab.cut('agent-4')
    await cluster.runFailing(['pool', 'not joined', 'agent-4'], command)
    await cluster.lab.boot('agent-4')
    assert.deepEqual((await pool(cluster)).slice(0, 2), ready(blue))
  },

  /** Kills a run during the drain, and checks that running the same command again completes the replacement. */
  async replace(cluster) {
    await expectNoDowntime(cluster, async (events) => {
      const child = spawn(process.execPath, [cluster.build.program, ...command], {
        cwd: cluster.dir,
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      const [output, ended] = [text(child.stdout), once(child, 'close')]
      await waitFor(() => child.exitCode !== null || /agent-2 .*SchedulingDisabled/.test(events()), 900_000)
      await sleep(2000)
      child.kill('SIGKILL')
      await ended
      assert.equal(child.signalCode, 'SIGKILL', (await output).slice(-3000))
      await runWith(cluster, 0, ...command)
    })
    assert.deepEqual(await pool(cluster), ready(green))
    const rules = await cluster.sh('server-1', 'ufw status; ip route')
    for (const host of green) assert.match(rules, new RegExp(`${cluster.addressOf(host)}\\b`))
    for (const host of blue) {
      assert.doesNotMatch(rules, new RegExp(`${cluster.addressOf(host)}\\b`))
      assert.equal(
        await cluster.sh(host, 'ls -d /etc/rancher /etc/kubernetes /var/lib/kubelet 2>/dev/null || :'),
        '',
      )
    }
  },

  /** Checks that a second run changes nothing, and neither does cluster.yaml after the old hosts are destroyed. */
  async again(cluster) {
    await changesNothing(cluster, command)
    await applyMachines(cluster, { server, green })
    await changesNothing(cluster, [...sources, 'cluster.yaml'])
  },

  /** Switches back to blue, and stops a new node after its first readiness check. The old nodes must remain, uncordoned. */
  async loss(cluster) {
    await applyMachines(cluster, { server, blue, green })
    const unit = isKubeadm(cluster) ? 'kubelet' : 'k3s-agent'
    const hook = [
      { command: `systemctl stop ${unit}`, delegate_to: 'agent-2' },
      { k8s_wait: { node: 'agent-2', ready: false, kubectl: kubectlOf(cluster) }, delegate_to: 'server-1' },
    ]
    writeFileSync(join(cluster.dir, 'hook.yaml'), JSON.stringify(hook))
    const vars = { old: 'green', cluster_before_node: 'hook.yaml', cluster_successor_timeout: 30 }
    const output = await runWith(cluster, 2, ...command, '-e', JSON.stringify(vars))
    assert.match(output, /Drain the nodes.*Wait until the replacement nodes are Ready .*failed/)
    assert.deepEqual(await pool(cluster), ['agent-1 Ready', 'agent-2 NotReady', ...ready(green)])
  },
}
