import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { busybox } from '../shared/canaries.js'

export const note = 'must-survive'

const templates = (image: string, node: string): string => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: notes }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: "{{ .Values.size }}" } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: notes }
spec:
  selector: { matchLabels: { app: notes } }
  template:
    metadata: { labels: { app: notes } }
    spec:
      nodeSelector: { kubernetes.io/hostname: ${node} }
      terminationGracePeriodSeconds: 1
      volumes: [{ name: data, persistentVolumeClaim: { claimName: notes } }]
      containers:
        - { name: main, image: "${image}", command: [httpd, -f, -h, /data], volumeMounts: [{ name: data, mountPath: /data }] }
---
apiVersion: v1
kind: Service
metadata: { name: notes }
spec: { type: NodePort, selector: { app: notes }, ports: [{ port: 80, nodePort: 30080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: notes }
spec:
  rules:
    - http: { paths: [{ path: /ingress, pathType: Prefix, backend: { service: { name: notes, port: { number: 80 } } } }] }
`

/** Writes a chart that serves the files of a claim through an Ingress. */
export async function writeChart(cluster: ExampleCluster): Promise<void> {
  const dir = join(cluster.dir, 'notes')
  mkdirSync(join(dir, 'templates'), { recursive: true })
  writeFileSync(join(dir, 'Chart.yaml'), 'apiVersion: v2\nname: notes\nversion: 1.0.0\n')
  writeFileSync(join(dir, 'templates/all.yaml'), templates(await busybox(cluster), cluster.topology.agent))
}

export function setChart(cluster: ExampleCluster, size: string): void {
  const chartContent = execFileSync('tar', ['-C', cluster.dir, '-cz', 'notes']).toString('base64')
  cluster.set({
    cluster_charts: [
      { name: 'notes', chart: 'notes', namespace: 'default', values: { size }, spec: { chartContent } },
    ],
  })
}

/** An object of Traefik's CRDs that tsplay does not know. */
export const route = `
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: { name: by-hand }
spec:
  routes: [{ kind: Rule, match: 'Path("/route")', services: [{ name: notes, port: 80 }] }]
`

/** Asserts that each node serves the file of the claim, through the Ingress and the IngressRoute. */
export const expectNote = (cluster: ExampleCluster): Promise<void> =>
  eventually(async () => {
    for (const address of cluster.hosts.map(k3sHosts(cluster.lab).address))
      for (const path of ['ingress', 'route']) {
        const response = await fetch(`http://${address}/${path}`, { signal: AbortSignal.timeout(5000) })
        assert.equal((await response.text()).trim(), note)
      }
  })
