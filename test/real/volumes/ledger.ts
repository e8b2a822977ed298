import assert from 'node:assert/strict'
import { setTimeout } from 'node:timers/promises'
import { pathOf } from '../../../roles/lib/volumes/provisioned.js'
import { claimFor, provisionedVolume } from '../../support/volumes/provisioned.js'
import { describeTree, makeTree } from '../../support/volumes/tree.js'
import { applyObjects, onlyOn } from '../applications/site.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { busybox } from '../shared/canaries.js'

export const claim = 'data-ledger-0'
const nodePort = 30070

/** It acknowledges a number once that is on the disk. */
const manifest = (image: string): string => `
apiVersion: v1
kind: Service
metadata: { name: ledger }
spec: { type: NodePort, selector: { app: ledger }, ports: [{ port: 8080, nodePort: ${nodePort} }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ledger }
spec:
  selector: { matchLabels: { app: ledger } }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], storageClassName: local-path, resources: { requests: { storage: 1Gi } } } }]
  template:
    metadata: { labels: { app: ledger } }
    spec:
      tolerations: [{ key: node.kubernetes.io/unschedulable, operator: Exists }]
      containers:
        - name: main
          image: "${image}"
          command:
            - sh
            - -ec
            - |
              mkdir -p /tmp/cgi-bin
              cat >/tmp/cgi-bin/add <<'ADD'
              #!/bin/sh
              echo $QUERY_STRING | dd of=/data/records oflag=append conv=notrunc,fsync && printf '\\r\\nok'
              ADD
              chmod +x /tmp/cgi-bin/add
              ln -s /data/records /tmp/records
              trap exit TERM
              httpd -f -p 8080 -h /tmp 2>/dev/null & wait
          volumeMounts: [{ name: data, mountPath: /data }]
          readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1, timeoutSeconds: 5 }
`

/** Returns the node, the directory and the reclaim policy of a PVC, and its UID. */
export async function locate(cluster: Cluster, name = claim) {
  const { metadata, spec } = JSON.parse(await cluster.kubectl(`get pvc ${name} -o json`))
  const volume = JSON.parse(await cluster.kubectl(`get pv ${spec.volumeName} -o json`))
  const node: string = volume.spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]
  return { node, path: pathOf(volume)!, policy: volume.spec.persistentVolumeReclaimPolicy, uid: metadata.uid }
}

/** The lab of kubeadm has no provisioner. Its default type is `hostPath`. */
async function provisionByHand(cluster: Cluster, node: string): Promise<void> {
  await applyObjects(cluster, JSON.stringify(claimFor(`default/${claim}`)))
  const uid = await cluster.kubectl(`get pvc ${claim} -o jsonpath={.metadata.uid}`)
  const volume = provisionedVolume(`default/${claim}`, node, {
    uid,
    parent: '/opt/local-path-provisioner',
    type: 'hostPath',
  })
  await cluster.sh(node, `mkdir -p ${pathOf(volume)}`)
  await applyObjects(cluster, JSON.stringify(volume))
  await cluster.kubectl(`wait pvc/${claim} '--for=jsonpath={.status.phase}=Bound' --timeout=60s`)
}

/** Starts a StatefulSet that stores numbered records, and puts a tree of odd files into its volume. Its pod tolerates a cordon. */
export async function createLedger(cluster: Cluster, node: string): Promise<void> {
  const objects = manifest(await busybox(cluster, node))
  if (isKubeadm(cluster)) {
    await provisionByHand(cluster, node)
    await applyObjects(cluster, objects)
  } else
    await onlyOn(cluster, node, async () => {
      await applyObjects(cluster, objects.replace(/.*tolerations.*\n/, ''))
      await eventually(() => locate(cluster))
      await applyObjects(cluster, objects)
      await cluster.kubectl('delete pod ledger-0')
    })
  await cluster.kubectl('rollout status statefulset/ledger --timeout=180s')
  const { path } = await locate(cluster)
  await cluster.sh(node, `mkdir ${path}/tree && cd ${path}/tree && ${makeTree}`)
}

export async function readTree(cluster: Cluster): Promise<string> {
  const { node, path } = await locate(cluster)
  return cluster.sh(node, `cd ${path}/tree && ${describeTree}`)
}

const ask = (cluster: Cluster, path: string): Promise<string> =>
  fetch(`http://${cluster.addressOf(cluster.servers[0]!)}:${nodePort}/${path}`, {
    signal: AbortSignal.timeout(1000),
    headers: { connection: 'close' },
  }).then((response) => (response.ok ? response.text() : assert.fail(response.statusText)))

const addRecord = async (cluster: Cluster, number: number): Promise<void> =>
  assert.match(await ask(cluster, `cgi-bin/add?${number}`), /ok/)

/** Writes one record, and returns its number. */
export const writeRecord = async (cluster: Cluster, number = Date.now()): Promise<number> =>
  eventually(() => addRecord(cluster, number)).then(() => number)

export async function expectRecords(cluster: Cluster, numbers: readonly number[]): Promise<void> {
  const stored = new Set((await eventually(() => ask(cluster, 'records'))).split('\n').map(Number))
  assert.deepEqual(
    numbers.filter((number) => !stored.has(number)),
    [],
  )
}

/** Lists what tsplay has left of its work on volumes, in the cluster and on the hosts. */
export async function traces(cluster: Cluster, hosts = cluster.hosts): Promise<string> {
  const files = await cluster.onAll(
    'ls -d /var/lib/rancher/k3s/storage/.tsplay-* /opt/local-path-provisioner/.tsplay-* 2>/dev/null; :',
    hosts,
  )
  return [
    ...files,
    await cluster.kubectl('get pv -l tsplay.dev/move -o name'),
    await cluster.kubectl('get nodes -l tsplay.dev/moving-volumes -o name'),
  ].join('')
}

/** Runs `action` while a client writes. Asserts that no acknowledged record is lost, and that exactly one host has the unchanged tree. */
export async function whileWriting(
  cluster: Cluster,
  label: string,
  action: () => Promise<unknown>,
): Promise<string> {
  const [before, tree] = [await locate(cluster), await readTree(cluster)]
  const acknowledged = [await writeRecord(cluster)]
  let isOver = false
  const writing = (async () => {
    for (; !isOver; await setTimeout(100)) {
      const number = Date.now()
      await addRecord(cluster, number).then(() => acknowledged.push(number), String)
    }
  })()
  try {
    await action()
    acknowledged.push(await writeRecord(cluster))
  } finally {
    isOver = true
    await writing
  }
  await expectRecords(cluster, acknowledged)
  const after = await locate(cluster)
  assert.deepEqual({ ...after, node: before.node }, before)
  assert.equal(await readTree(cluster), tree)
  const found = await cluster.onAll(`ls -d ${after.path} 2>/dev/null; :`)
  assert.deepEqual(
    cluster.hosts.filter((_, at) => found[at]),
    [after.node],
  )
  assert.equal(await traces(cluster), '')
  const gap = Math.max(...acknowledged.sort().map((time, at) => time - (acknowledged[at - 1] ?? time)))
  console.log(
    `${label}: ${before.node} → ${after.node}; ${acknowledged.length} records, none lost; the longest gap was ${gap / 1000} s`,
  )
  return after.node
}
