import assert from 'node:assert/strict'
import { combine } from '../../../runner/expression/helpers/data.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { planIn } from './plan.js'

const componentError = 'error parsing root-ca-file at /missing'

const recordOf = (cluster: Cluster): string =>
  `${isKubeadm(cluster) ? '/etc/kubernetes/tsplay' : '/etc/rancher/k3s'}/.tsplay-checkpoint-controllers`

const unprovenServers = (cluster: Cluster): string[] =>
  cluster.servers.filter((host) => cluster.read(host, `${recordOf(cluster)}/controllers`) !== '')

/** Gives the controller manager an argument in the inventory. Returns a function that takes it back. */
function setArgument(cluster: Cluster, name: string, value: string): () => void {
  const { kubeadm_cluster_config: config, extra_server_args: args } = cluster.vars
  const controllerManager = { extraArgs: { [name]: value } }
  cluster.set(
    isKubeadm(cluster)
      ? { kubeadm_cluster_config: combine(config ?? {}, { controllerManager }) }
      : { extra_server_args: `${args ?? ''} --kube-controller-manager-arg=${name}=${value}` },
  )
  return () => cluster.set({ kubeadm_cluster_config: config, extra_server_args: args })
}

/** Asserts that the run fails with the error of the component, and leaves a cluster that matches the former inventory. */
async function expectRollback(cluster: Cluster, takeBack: () => void): Promise<void> {
  assert.match(
    await cluster.failsWith(['node-failed', componentError], 'cluster'),
    /the (API|node) works again/,
  )
  for (const server of cluster.servers) assert.equal(await cluster.kubectl('get --raw /readyz', server), 'ok')
  assert.deepEqual(unprovenServers(cluster), [])
  takeBack()
  await eventually(() => cluster.play('status', 'strict=true'))
  assert.deepEqual(planIn(await cluster.report('cluster', '--check')).steps, [])
}

/** The controller manager reads this argument only once it leads, so each server passes its own check. */
export async function badController(cluster: Cluster): Promise<void> {
  await expectRollback(cluster, setArgument(cluster, 'root-ca-file', '/missing'))
}

/** Kills the run once the first server has the wrong argument. Neither `status` nor the next run may take the change for good. */
export async function killedController(cluster: Cluster): Promise<void> {
  const takeBack = setArgument(cluster, 'root-ca-file', '/missing')
  await cluster.killWhen(
    'cluster',
    () => cluster.read(cluster.servers[0]!, `${recordOf(cluster)}/left`) !== '',
  )
  const status = await cluster.expectFailure('status', 'strict=true')
  assert.match(status, /the change of the controllers is unfinished/)
  assert.doesNotMatch(status, /no firewall blocks|another server is joining/)
  await expectRollback(cluster, takeBack)
}

export async function goodController(cluster: Cluster): Promise<void> {
  setArgument(cluster, 'terminated-pod-gc-threshold', '100')
  assert.doesNotMatch(await cluster.play('cluster'), /have not run yet/)
  assert.deepEqual(unprovenServers(cluster), [])
  await eventually(() => cluster.play('status', 'strict=true'))
}

/** Tries to create the cluster with the wrong argument, and wipes the hosts again. */
export async function newBadController(cluster: Cluster): Promise<void> {
  const takeBack = setArgument(cluster, 'root-ca-file', '/missing')
  assert.doesNotMatch(await cluster.failsWith(['node-failed', componentError], 'cluster'), /waited \d+ s/)
  takeBack()
  await cluster.play('reset', cluster.confirmation)
}
