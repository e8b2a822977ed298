import assert from 'node:assert/strict'
import { stateOf } from '../../lab/lab.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from './example.js'

/** Whether the lab runs real k3s. The k3s stand-in has no images and runs no containers. */
export const isRealK3s = ({ lab }: ExampleCluster): boolean => stateOf(lab.dir).k3s !== undefined

/** Returns the name of the busybox image bundled with the k3s release. */
export const busybox = async (cluster: ExampleCluster): Promise<string> =>
  isRealK3s(cluster)
    ? cluster.sh(cluster.topology.agent, "k3s ctr images ls -q | grep -m 1 'busybox:'")
    : 'busybox'

const secret = 'must-survive'
const encoded = Buffer.from(secret).toString('base64')

/** Creates a Secret, and a Deployment that reads it. */
export async function createCanaries(cluster: ExampleCluster): Promise<void> {
  await cluster.kubectl(`apply -f - <<END
apiVersion: v1
kind: Secret
metadata: { name: canary }
data: { CANARY: ${encoded} }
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
      terminationGracePeriodSeconds: 1
      containers:
        - { name: main, image: "${await busybox(cluster)}", command: [sleep, "86399"], envFrom: [{ secretRef: { name: canary } }] }
END`)
}

/** Asserts that every API server returns the Secret, all nodes are Ready, and a running pod can read the Secret. */
export async function checkCanaries(cluster: ExampleCluster): Promise<void> {
  for (const read of await cluster.onAll(
    'k3s kubectl get secret canary -o jsonpath={.data.CANARY}',
    cluster.topology.api,
  ))
    assert.equal(read, encoded)
  await eventually(async () => {
    assert.doesNotMatch(await cluster.kubectl('get nodes'), /NotReady|SchedulingDisabled/)
    assert.equal((await cluster.kubectl('get pods -l app=canary')).match(/Running/g)?.length, 2)
    // After a restore, the API reports pods as Running even if their containers are not, so exec into one.
    if (isRealK3s(cluster))
      assert.equal(await cluster.kubectl("exec deployment/canary -- sh -c 'echo $CANARY'"), secret)
  })
}

/** Asserts that the release is installed on all hosts and running on all nodes. */
export async function checkRelease(cluster: ExampleCluster, release: string): Promise<void> {
  for (const printed of await cluster.onAll('k3s --version')) assert.ok(printed.includes(release), printed)
  await eventually(async () => {
    const running = await cluster.kubectl(
      "get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'",
    )
    assert.deepEqual([...new Set(running.split(' '))], [release])
  })
}
