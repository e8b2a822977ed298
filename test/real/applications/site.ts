import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { busybox } from '../shared/canaries.js'

export const page = 'open'
export const nodePort = 30090

export const applyObjects = (cluster: Cluster, yaml: string) =>
  cluster.kubectl(`apply -f - <<'END'\n${yaml}\nEND`)

/** A Deployment whose pods run `script` before they serve. It has no budget. */
export const deployment = (name: string, image: string, replicas: number, script: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      terminationGracePeriodSeconds: 6
      containers:
        - name: main
          image: "${image}"
          command: [sh, -ec, '${script}; echo ${page} >/tmp/index.html; exec httpd -f -p 8080 -h /tmp']
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 }
          lifecycle: { preStop: { sleep: { seconds: 4 } } }
`

const routes = `
apiVersion: v1
kind: Service
metadata: { name: site }
spec: { type: NodePort, selector: { app: site }, ports: [{ port: 8080, nodePort: ${nodePort} }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: site }
spec:
  rules:
    - http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: site, port: { number: 8080 } } } }] }
`

/** Runs `action` while only one node takes new pods. */
export async function onlyOn(cluster: Cluster, node: string, action: () => Promise<unknown>): Promise<void> {
  const others = `--selector=kubernetes.io/hostname!=${node}`
  await cluster.kubectl(`cordon ${others}`)
  await action()
  await cluster.kubectl(`uncordon ${others}`)
}

/** Starts both replicas of the site anew, on one node. */
export async function placeSite(cluster: Cluster, node: string, startSeconds = 30): Promise<void> {
  const site = deployment('site', await busybox(cluster, node), 2, `sleep ${startSeconds}`)
  await cluster.kubectl('delete deployment site --ignore-not-found --cascade=foreground')
  await onlyOn(cluster, node, async () => {
    await applyObjects(cluster, `${site}---${routes}`)
    await cluster.kubectl('rollout status deployment/site --timeout=180s')
  })
  assert.equal(
    await cluster.kubectl("get pods -l app=site -o 'jsonpath={.items[*].spec.nodeName}'"),
    `${node} ${node}`,
  )
}
