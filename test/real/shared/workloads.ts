/** A step in which an application loses its machine, and then its volume. */
import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { oneLine } from '../driver/program.js'
import { directoryOf, imageOf, volumeManifest } from './in-use.js'
import { readStatus } from './status.js'

const application = (image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
      containers:
        - { name: main, image: "${image}", command: [sleep, '86400'], volumeMounts: [{ name: data, mountPath: /data }] }`

async function startApplication(cluster: Cluster): Promise<void> {
  await cluster.sh('agent-2', `mkdir -p ${directoryOf(cluster)}`)
  await cluster.kubectl('delete pv orders-disk --ignore-not-found')
  await cluster.kubectl(`apply -f - <<'END'\n${volumeManifest(cluster, 'agent-2')}\nEND`)
  await cluster.kubectl("wait pvc/orders '--for=jsonpath={.status.phase}=Bound' --timeout=60s")
  await cluster.kubectl(`apply -f - <<'END'\n${application(await imageOf(cluster))}\nEND`)
  await cluster.kubectl('rollout status deployment/shop --timeout=120s')
}

export async function lostWorkload(cluster: Cluster): Promise<void> {
  const apply = async (...words: string[]) =>
    oneLine((await cluster.tsplay(['apply', '--yes', ...words])).stdout)
  const strictStatus = (exitCode: number) => cluster.tsplay(['status', '--strict'], { exitCodes: [exitCode] })
  await cluster.lab.fresh('agent-2')
  cluster.setAgents(['agent-1', 'agent-2'])
  await apply()
  await startApplication(cluster)

  await cluster.lab.fresh('agent-2')
  await apply('--discard-volumes')
  const [, remedy] = await eventually(
    async () =>
      /default\/orders has no directory .* run kubectl (.*), and/.exec(
        String((await readStatus(cluster)).problems),
      ) ?? assert.fail('status does not name the volume'),
  )
  await strictStatus(2)
  await cluster.kubectl(remedy!)
  await startApplication(cluster)
  await eventually(() => strictStatus(0))

  await cluster.lab.cut('agent-2')
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-2'), /NotReady/))
  assert.match((await strictStatus(2)).stdout, /pod default\/shop-.*: no report on agent-2/)
  cluster.setAgents(['agent-1'])
  assert.match(
    await apply('--prune', '--discard-volumes'),
    /Not running yet.*pod default\/shop-.*left the cluster/i,
  )
  assert.equal(await cluster.kubectl('get pods -A --field-selector spec.nodeName=agent-2 -o name'), '')
  await strictStatus(2)
  await cluster.kubectl('delete deployment/shop pvc/orders pv/orders-disk')
  await cluster.lab.fresh('agent-2')
}
