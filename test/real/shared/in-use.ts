import assert from 'node:assert/strict'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

export const directoryOf = (cluster: Cluster): string =>
  isKubeadm(cluster) ? '/srv/orders' : '/var/lib/rancher/k3s/storage/pvc-1_default_orders'
export const imageOf = (cluster: Cluster) =>
  cluster.kubectl("get deployment canary -o 'jsonpath={.spec.template.spec.containers[0].image}'")
const nodeNames = (cluster: Cluster) => cluster.kubectl("get nodes -o 'jsonpath={.items[*].metadata.name}'")
export const readOrder = (cluster: Cluster) => cluster.kubectl('exec orders -- cat /data/order')

export const volumeManifest = (cluster: Cluster, node: string): string => `apiVersion: v1
kind: PersistentVolume
metadata: { name: orders-disk }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: ''
  local: { path: ${directoryOf(cluster)} }
  nodeAffinity:
    required: { nodeSelectorTerms: [matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [${node}] }]] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: orders }
spec: { accessModes: [ReadWriteOnce], storageClassName: '', volumeName: orders-disk, resources: { requests: { storage: 1Gi } } }`

/** Binds a claim to a directory of a node, and starts a pod without a controller that writes a file there. */
export async function createVolume(cluster: Cluster, node: string): Promise<void> {
  await cluster.sh(node, `rm -rf ${directoryOf(cluster)} && mkdir -p ${directoryOf(cluster)}`)
  await cluster.kubectl(`apply -f - <<'END'\n${volumeManifest(cluster, node)}\nEND`)
  // The scheduler may not retry a pod whose claim is bound just after it arrives.
  await cluster.kubectl("wait pvc/orders '--for=jsonpath={.status.phase}=Bound' --timeout=60s")
  await cluster.kubectl(`apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata: { name: orders }
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
  containers:
    - name: main
      image: "${await imageOf(cluster)}"
      command: [sh, -c, 'echo one >>/data/order; exec sleep 86400']
      volumeMounts: [{ name: data, mountPath: /data }]
END`)
  await eventually(async () => assert.equal(await readOrder(cluster), 'one'))
}

const deleteVolume = (cluster: Cluster) =>
  cluster.kubectl('delete pod/orders pvc/orders pv/orders-disk --ignore-not-found --force')

/** A file in a local volume survives a scale-down of its pool, and its node leaves only with discard_volumes. */
export async function volumes(cluster: Cluster): Promise<void> {
  cluster.setAgents(['agent-1', 'agent-2'])
  await cluster.play('scale')
  await createVolume(cluster, 'agent-2')
  await cluster.play('scale', 'pool=agent', 'replicas=1')
  assert.doesNotMatch(await nodeNames(cluster), /agent-1/)
  await cluster.refuses(['volume-loss', 'default/orders', 'agent-2'], 'remove-node', 'node=agent-2')
  assert.equal(await readOrder(cluster), 'one')
  assert.match(await cluster.play('backup', 'sqlite=stop'), /no volume data.*default\/orders on agent-2/s)
  assert.match(await cluster.play('reset', '--check'), /these volumes .*default\/orders on agent-2/s)

  await cluster.play('scale', 'pool=agent', 'replicas=2')
  await cluster.play('remove-node', 'node=agent-2', 'discard_volumes=true')
  assert.doesNotMatch(await nodeNames(cluster), /agent-2/)
  cluster.setAgents(['agent-1'])
  await deleteVolume(cluster)
}

/** A node keeps its name after a change of the host name and a restart. */
export async function renamed(cluster: Cluster): Promise<void> {
  const before = await nodeNames(cluster)
  const unit = isKubeadm(cluster) ? 'kubelet' : 'k3s-agent'
  await cluster.sh(
    'agent-1',
    `echo 127.0.1.1 agent-1.lab.example >>/etc/hosts; hostname agent-1.lab.example && systemctl restart ${unit}`,
  )
  await cluster.changesNothing('cluster')
  await cluster.changesNothing('scale', 'prune=true')
  assert.equal(await nodeNames(cluster), before)
}

/** A reboot with a drain spares a pod without a controller, and an empty host does not replace a node that has a volume. */
export async function reinstalled(cluster: Cluster): Promise<void> {
  cluster.setAgents(['agent-1', 'agent-2'])
  await cluster.play('scale')
  await createVolume(cluster, 'agent-2')
  await cluster.refuses(
    ['drain-failed', 'declare no controller', 'default/orders'],
    'reboot',
    'drain=true',
    '--limit=agent-2',
  )
  assert.equal(await readOrder(cluster), 'one')

  await cluster.lab.fresh('agent-2')
  await cluster.refuses(['volume-loss', 'default/orders', 'agent-2'], 'cluster')
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-2'), /NotReady/))
  cluster.setAgents(['agent-1'])
  await cluster.refuses(['volume-loss', 'default/orders', 'agent-2'], 'scale', 'prune=true')
  await cluster.play('scale', 'prune=true', 'discard_volumes=true')
  await deleteVolume(cluster)
}
