import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readCluster } from '../driver/inventory.js'

const nodePort = 30080
export const secret = 'must-survive'

/** Creates a Secret, and a Deployment that serves it over HTTP and has a PodDisruptionBudget. */
export async function createCanaries(cluster: Cluster): Promise<void> {
  await cluster.kubectl(`apply -f - <<'END'
apiVersion: v1
kind: Secret
metadata: { name: canary }
stringData: { index.html: ${secret} }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: canary }
spec: { minAvailable: 1, selector: { matchLabels: { app: canary } } }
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
          image: "${cluster.vars.cluster_verify_image ?? 'busybox:1.37.0'}"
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

/** Checks that every host is a Ready node, that the Deployment responds on each, and that all etcd members vote. */
export async function checkCanaries(cluster: Cluster): Promise<void> {
  await eventually(async () => {
    const nodes = await cluster.kubectl('get nodes --no-headers')
    assert.equal(nodes.match(/ Ready /g)?.length, cluster.hosts.length, nodes)
    for (const host of cluster.hosts) assert.equal(await requestCanary(cluster, host), secret)
    const { length } = Object.keys(readCluster(cluster.inventory).children!.etcd?.hosts ?? cluster.servers)
    const expected = `etcd: (${length} of ${length} members vote|none, the data is in an external database)`
    assert.match(await cluster.play('status', 'strict=true'), new RegExp(expected))
  })
}
