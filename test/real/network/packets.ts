import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { busybox } from '../shared/canaries.js'

/** The lab host that is not a node. */
export const outsider = 'agent-2'
const [nodePort, hostPort] = [30088, 8088]

/** Runs a web server on each node, which answers with the node's name, also at a host port and through a Service. */
export async function createWebServers(cluster: Cluster): Promise<void> {
  const image = await busybox(cluster, 'server-1')
  await cluster.kubectl(`apply -f - <<'END'
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80, targetPort: 8080, nodePort: ${nodePort} }] }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 0
      tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }]
      containers:
        - name: main
          image: "${image}"
          command: [sh, -c, 'echo "$NODE" >/tmp/index.html && exec httpd -f -p 8080 -h /tmp']
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          ports: [{ containerPort: 8080, hostPort: ${hostPort} }]
END`)
  await cluster.kubectl('rollout status daemonset/web --timeout=180s')
}

async function webPods(cluster: Cluster) {
  const columns = 'NAME:.metadata.name,NODE:.spec.nodeName,IP:.status.podIP'
  const lines = await cluster.kubectl(`get pods -l app=web --no-headers -o custom-columns=${columns}`)
  const pods = lines
    .split('\n')
    .map((line) => line.split(/ +/) as [name: string, node: string, address: string])
  assert.deepEqual(pods.map(([, node]) => node).sort(), [...cluster.hosts].sort())
  return pods
}

/** Each pod reaches the others, the Service, DNS, the API and the outsider. Repeated requests cover both endpoints. */
export async function checkPods(cluster: Cluster): Promise<void> {
  const pods = await webPods(cluster)
  for (const [name, node] of pods) {
    const script = `get() { timeout 3 wget -qO- "http://$1/" || echo "failed: $1"; }
${pods.map(([, , address]) => `get ${address}:8080`).join('\n')}
for _ in 1 2 3 4 5 6; do get "$WEB_SERVICE_HOST"; done | grep failed
nslookup web.default.svc.cluster.local | grep -qF "$WEB_SERVICE_HOST" && echo dns
printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 3 "$KUBERNETES_SERVICE_HOST" 443 | grep -q HTTPS && echo api
echo | nc -w 3 ${cluster.addressOf(outsider)} 22 | grep -q SSH- && echo outside
exit 0`
    const output = await cluster.kubectl(`exec -i ${name} -- sh <<'END'\n${script}\nEND`)
    assert.deepEqual(
      output.split('\n'),
      [...pods.map(([, each]) => each), 'dns', 'api', 'outside'],
      `${node}: ${output}`,
    )
  }
}

const connect = (address: string, port: number, request = '') =>
  `timeout 2 bash -c 'exec 3<>/dev/tcp/${address}/${port}${request}' 2>/dev/null`

/** The outsider reaches the node port and the host port of each node. */
async function checkPublished(cluster: Cluster): Promise<void> {
  const request = ' && printf "GET / HTTP/1.0\\r\\n\\r\\n" >&3 && tail -n 1 <&3'
  for (const host of cluster.hosts) {
    const get = (port: number) =>
      cluster.sh(outsider, `${connect(cluster.addressOf(host), port, request)} || true`)
    assert.equal(await get(hostPort), host, `the host port of ${host}`)
    for (const _ of [1, 2, 3])
      assert.ok(cluster.hosts.includes(await get(nodePort)), `the node port of ${host}`)
  }
}

/** Whether VXLAN frames of the outsider arrive at flannel's interface. Its counter also has the cluster's own packets. */
async function admitsVxlan(cluster: Cluster, host: string): Promise<boolean> {
  const count = async () =>
    Number(await cluster.sh(host, 'cat /sys/class/net/flannel.1/statistics/rx_packets'))
  const frame = `0800000000000100${'02'.repeat(6)}${'06'.repeat(6)}88b5${'00'.repeat(46)}`
  const before = await count()
  await cluster.sh(
    outsider,
    `/opt/tsplay-lab/node -e "const socket = require('dgram').createSocket('udp4')
const send = (left) => left ? socket.send(Buffer.from('${frame}', 'hex'), 8472, '${cluster.addressOf(host)}', () => send(left - 1)) : socket.close()
send(1000)"`,
  )
  return (await count()) - before > 500
}

/** Returns the ports of the cluster that the outsider reaches. */
async function exposed(cluster: Cluster): Promise<string[]> {
  const ports = [...cluster.hosts.map((host) => [host, 10250] as const), ['server-1', 2379] as const]
  const found = await Promise.all([
    ...ports.map(([host, port]) =>
      cluster.sh(outsider, `${connect(cluster.addressOf(host), port)} && echo ${host}:${port} || true`),
    ),
    ...(cluster.vars.kubeadm_pod_network === 'bridge' ? [] : cluster.hosts).map(async (host) =>
      (await admitsVxlan(cluster, host)) ? `${host}:8472` : '',
    ),
  ])
  return found.filter(Boolean)
}

/** Checks all traffic. Without a firewall every port is open, which shows that the probes work. */
export async function checkPackets(cluster: Cluster, timeoutMs = 20_000): Promise<void> {
  await eventually(async () => {
    await checkPods(cluster)
    await checkPublished(cluster)
  }, timeoutMs)
  const tunnels = cluster.vars.kubeadm_pod_network === 'bridge' ? 0 : cluster.hosts.length
  const open = await exposed(cluster)
  assert.equal(
    open.length,
    cluster.vars.firewall_enable ? 0 : cluster.hosts.length + 1 + tunnels,
    open.join(' '),
  )
}

/** Checks the traffic of a running cluster. */
export async function packets(cluster: Cluster): Promise<void> {
  await createWebServers(cluster)
  await checkPackets(cluster)
  await cluster.kubectl('delete daemonset/web service/web')
}
