import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

const nodePort = 30080
export const secret = 'must-survive'

/** The stand-in for k3s has no images, and runs no containers. */
export const runsContainers = (cluster: Cluster): boolean =>
  isKubeadm(cluster) || stateOf(cluster.lab.dir).k3s !== undefined

/** k3s may still import its images when the node is Ready. */
export const busyboxOfK3s = (cluster: Cluster, host: string): Promise<string> =>
  eventually(() => cluster.sh(host, "k3s ctr images ls -q | grep -m 1 'busybox:'"), 600_000)

/** Returns the name of the busybox image of the nodes. */
export async function busybox(cluster: Cluster, host = cluster.hosts.at(-1)!): Promise<string> {
  if (isKubeadm(cluster) || !runsContainers(cluster))
    return String(cluster.vars.cluster_verify_image ?? 'busybox:1.37.0')
  return busyboxOfK3s(cluster, host)
}

/** Creates a Secret, and a Deployment that serves it over HTTP. With kubeadm, that has a PodDisruptionBudget. */
export async function createCanaries(cluster: Cluster): Promise<void> {
  if (isKubeadm(cluster))
    await cluster.kubectl(`apply -f - <<'END'
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: canary }
spec: { minAvailable: 1, selector: { matchLabels: { app: canary } } }
END`)
  await cluster.kubectl(`apply -f - <<'END'
apiVersion: v1
kind: Secret
metadata: { name: canary }
data: { index.html: ${btoa(secret)} }
---
apiVersion: v1
kind: Service
metadata: { name: canary }
spec: { type: NodePort, selector: { app: canary }, ports: [{ port: 8080, nodePort: ${nodePort} }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: canary }
spec:
  replicas: 2
  selector: { matchLabels: { app: canary } }
  template:
    metadata: { labels: { app: canary } }
    spec:
      # httpd ignores SIGTERM as process 1, so it answers until kube-proxy has dropped it.
      terminationGracePeriodSeconds: 6
      volumes: [{ name: www, secret: { secretName: canary } }]
      containers:
        - name: main
          image: "${await busybox(cluster)}"
          command: [httpd, -f, -p, "8080", -h, /www]
          volumeMounts: [{ name: www, mountPath: /www }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 }
END`)
}

/** Returns the Deployment's response at a host's node port, or the error message. */
export function requestCanary(cluster: Cluster, host: string): Promise<string> {
  const { address } = cluster.lab.hosts.find(({ name }) => name === host)!
  return fetch(`http://${address}:${nodePort}/`, { signal: AbortSignal.timeout(10_000) }).then(
    (response) => response.text(),
    (error: Error) => `${error.message}: ${error.cause}`,
  )
}

/** Asserts that these servers return the Secret, that all nodes are Ready, and that the Deployment responds on each node. */
export async function checkCanaries(cluster: Cluster, servers: readonly string[]): Promise<void> {
  for (const server of servers) {
    const { data } = JSON.parse(await cluster.kubectl('get secret canary -o json', server))
    assert.deepEqual(data, { 'index.html': btoa(secret) })
  }
  await eventually(async () => {
    const nodes = await cluster.kubectl('get nodes -o wide --no-headers')
    assert.doesNotMatch(nodes, /NotReady|SchedulingDisabled/)
    assert.equal((await cluster.kubectl('get pods -l app=canary')).match(/Running/g)?.length, 2)
    if (!runsContainers(cluster)) return
    assert.equal(await cluster.kubectl('exec deployment/canary -- cat /www/index.html'), secret)
    for (const node of nodes.split('\n')) {
      const host = cluster.lab.hosts.find(({ address }) => node.includes(` ${address} `)) ?? assert.fail(node)
      assert.equal(await requestCanary(cluster, host.name), secret)
    }
  })
}
