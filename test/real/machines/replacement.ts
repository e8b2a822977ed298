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
import { eventually } from '../canaries.js'
import { readCluster } from '../inventory.js'
import { removeNameServers } from '../services.js'
import { type Bench, program, type Steps } from './bench.js'
import { applyMachines, sources, writeSettings } from './terraform.js'

const [server, blue, green] = [['server-1'], ['agent-1', 'agent-2'], ['agent-3', 'agent-4']]
const nodePort = 30080
const command = [...sources, 'replace.yaml', '-e', 'pool=web', '-e', 'old=blue']

const isKubeadm = ({ lab }: Bench) => stateOf(lab.dir).kubeadm !== undefined
const kubectlOf = (bench: Bench) =>
  isKubeadm(bench) ? 'kubectl --kubeconfig=/etc/kubernetes/admin.conf' : 'k3s kubectl'
const kubectl = (bench: Bench, words: string) => bench.sh('server-1', `${kubectlOf(bench)} ${words}`)

/** Returns the nodes of the pool as `NAME STATUS` lines. */
const pool = async (bench: Bench) =>
  (await kubectl(bench, 'get nodes -l pool=web --no-headers'))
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
const requestDeployment = (bench: Bench): Promise<string> =>
  new Promise<string>((resolve, reject) => {
    const options = { agent: false, signal: AbortSignal.timeout(10_000) }
    get(`http://${bench.address('server-1')}:${nodePort}/`, options, (response) =>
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
async function expectNoDowntime(bench: Bench, work: (events: () => string) => Promise<void>): Promise<void> {
  const events = () => readFileSync(bench.pathOn('server-1', '/root/events'), 'utf8')
  const watch = `${kubectlOf(bench)} get nodes -l pool=web --no-headers --watch --output-watch-events`
  await bench.sh(
    'server-1',
    `: >/root/events; systemd-run --collect --unit watch sh -c '${watch} >/root/events'`,
  )
  const before = (await pool(bench)).length
  await eventually(async () => assert.ok(events().split('\n').length > before))
  const responses: string[] = []
  let done = false
  const polling = (async () => {
    for (; !done; await sleep(200)) responses.push(await requestDeployment(bench))
  })()
  try {
    await work(events)
    await bench.sh('server-1', 'systemctl is-active watch')
  } finally {
    done = true
    await polling
    await bench.sh('server-1', 'systemctl stop watch || :')
  }
  const fewest = Math.min(...usableNodeCounts(events()).slice(before - 1))
  const failed = responses.filter((response) => response !== 'hello\n')
  console.log(`  ${responses.length} requests, ${failed.length} failed; at least ${fewest} usable nodes`)
  assert.deepEqual(failed, [])
  assert.ok(fewest >= blue.length, events())
}

export const replacement: Steps = {
  /** Creates a cluster with a firewall and the `web` pool from OpenTofu's output, then adds the green hosts in OpenTofu. */
  async create(bench) {
    const { lab } = bench
    if (!isKubeadm(bench)) {
      await Promise.all(lab.hosts.map(({ name }) => lab.install(name, 'ufw')))
      await isolateNetwork(lab.dir, stateOf(lab.dir))
      removeNameServers(lab, [...server, ...blue, ...green])
    }
    const distributionVars = isKubeadm(bench)
      ? {}
      : { k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'] }
    writeSettings(bench, {
      ...distributionVars,
      firewall_enable: true,
      cluster_pool_sizes: { web: blue.length },
    })
    await applyMachines(bench, { server, blue })
    await bench.tsplay(0, ...sources, 'cluster.yaml')
    const image =
      readCluster(lab.inventoryPath).vars?.cluster_verify_image ??
      (isKubeadm(bench)
        ? 'busybox:1.37.0'
        : await bench.sh('agent-1', "k3s ctr images ls -q | grep -m 1 'busybox:'"))
    await kubectl(bench, deployment(String(image)))
    await eventually(async () => assert.match(await kubectl(bench, 'get deployment web'), /2\/2/))
    await eventually(async () => assert.equal(await requestDeployment(bench), 'hello\n'))
    assert.match(await bench.tsplay(2, ...command), /only 0 hosts that are not old: add 2/)
    await applyMachines(bench, { server, blue, green })
  },

  /** Checks that check mode and an invalid --limit change nothing, and that no node is removed while a new host is down. */
  async guards(bench) {
    assert.match(await bench.tsplay(0, ...command, '--check'), /web afterwards: agent-3, agent-4/)
    assert.match(
      await bench.tsplay(2, ...command, '--limit', 'server,blue'),
      /--limit excludes agent-3, agent-4/,
    )
    assert.deepEqual(await pool(bench), ready(blue))
    await bench.lab.cut('agent-4')
    assert.match(
      await bench.tsplay(2, ...command),
      /have not joined, or have failed: .*agent-4.*No node was removed/,
    )
    await bench.lab.boot('agent-4')
    assert.deepEqual((await pool(bench)).slice(0, 2), ready(blue))
  },

  /** Kills a run during the drain, and checks that running the same command again completes the replacement. */
  async replace(bench) {
    await expectNoDowntime(bench, async (events) => {
      const child = spawn(process.execPath, [program, ...command], {
        cwd: bench.dir,
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      const [output, ended] = [text(child.stdout), once(child, 'close')]
      await waitFor(() => child.exitCode !== null || /agent-2 .*SchedulingDisabled/.test(events()), 900_000)
      await sleep(2000)
      child.kill('SIGKILL')
      await ended
      assert.equal(child.signalCode, 'SIGKILL', (await output).slice(-3000))
      await bench.tsplay(0, ...command)
    })
    assert.deepEqual(await pool(bench), ready(green))
    const rules = await bench.sh('server-1', 'ufw status; ip route')
    for (const host of green) assert.match(rules, new RegExp(`${bench.address(host)}\\b`))
    for (const host of blue) {
      assert.doesNotMatch(rules, new RegExp(`${bench.address(host)}\\b`))
      assert.equal(
        await bench.sh(host, 'ls -d /etc/rancher /etc/kubernetes /var/lib/kubelet 2>/dev/null || :'),
        '',
      )
    }
  },

  /** Checks that a second run changes nothing, and neither does cluster.yaml after the old hosts are destroyed. */
  async again(bench) {
    assert.match(await bench.tsplay(0, ...command), /no changes on /)
    await applyMachines(bench, { server, green })
    assert.match(await bench.tsplay(0, ...sources, 'cluster.yaml'), /no changes on /)
  },

  /** Switches back to blue, and stops a new node after its first readiness check. The old nodes must remain, uncordoned. */
  async loss(bench) {
    await applyMachines(bench, { server, blue, green })
    const unit = isKubeadm(bench) ? 'kubelet' : 'k3s-agent'
    const hook = [
      { command: `systemctl stop ${unit}`, delegate_to: 'agent-2' },
      { k8s_wait: { node: 'agent-2', ready: false, kubectl: kubectlOf(bench) }, delegate_to: 'server-1' },
    ]
    writeFileSync(join(bench.dir, 'hook.yaml'), JSON.stringify(hook))
    const vars = { old: 'green', cluster_before_node: 'hook.yaml', cluster_successor_timeout: 30 }
    const output = await bench.tsplay(2, ...command, '-e', JSON.stringify(vars))
    assert.match(output, /Drain the nodes.*Wait until the replacement nodes are Ready .*failed/)
    assert.deepEqual(await pool(bench), ['agent-1 Ready', 'agent-2 NotReady', ...ready(green)])
  },
}
