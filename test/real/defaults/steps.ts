import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runOrThrow } from '../../lab/run.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { checkRelease } from '../k3s/release.js'
import { claim } from '../objects/samples.js'
import { apply } from '../shared/apply.js'
import { readStatus } from '../shared/status.js'
import { expectNote, note, route, setChart, writeChart } from './application.js'
import { latestBackup } from './backups.js'

/** The commands of the README, after `tsplay init`. */
export async function quickStart(cluster: ExampleCluster): Promise<void> {
  await apply(cluster)
  const kubeconfig = join(cluster.dir, 'kubeconfig')
  await cluster.play('kubeconfig', 'use_context=true', `kubeconfig=${kubeconfig}`)
  const k3s = join(cluster.lab.dir, 'k3s', cluster.releases[0], 'k3s')
  const environment = [`HOME=${cluster.dir}`, `K3S_DATA_DIR=${cluster.dir}/k3s`, `KUBECONFIG=${kubeconfig}`]
  await runOrThrow('env', [...environment, k3s, 'kubectl', 'get', 'nodes', ...cluster.hosts])
  await eventually(() => cluster.kubectl('top nodes'))
  await eventually(() => cluster.play('status', 'strict=true'))
}

export async function application(cluster: ExampleCluster): Promise<void> {
  await writeChart(cluster)
  setChart(cluster, '1Gi')
  await apply(cluster)
  await eventually(() =>
    cluster.kubectl(`exec deployment/notes -- sh -c 'echo ${note} | tee /data/ingress /data/route'`),
  )
  await cluster.kubectl(`apply -f - <<END${route}END`)
  await expectNote(cluster)
}

/** local-path cannot resize a volume. */
export async function failedChart(cluster: ExampleCluster): Promise<void> {
  setChart(cluster, '2Gi')
  await cluster.failsWith(
    ['objects-failed', 'notes', 'only dynamically provisioned pvc can be resized'],
    'apply',
    '--yes',
  )
  await expectNote(cluster)
  setChart(cluster, '1Gi')
  await apply(cluster)
  await expectNote(cluster)
  await eventually(() => cluster.play('status', 'strict=true'))
}

/** Also follows the manual on a cluster without a default StorageClass. */
export async function upgradeInUse(cluster: ExampleCluster): Promise<void> {
  const skip = '/var/lib/rancher/k3s/server/manifests/local-storage.yaml.skip'
  await cluster.sh('server-1', `touch ${skip}`)
  await cluster.kubectl(
    'annotate storageclass local-path --overwrite storageclass.kubernetes.io/is-default-class=false',
  )
  cluster.selectRelease(cluster.releases[1])
  await apply(cluster)
  await checkRelease(cluster, cluster.releases[1])
  await expectNote(cluster)
  assert.doesNotMatch(await cluster.kubectl('get storageclass'), /\(default\)/)
  await cluster.sh('server-1', `rm ${skip}`)
}

export async function disableComponents(cluster: ExampleCluster): Promise<void> {
  await cluster.play('backup', 'sqlite=stop', `backup_dir=${cluster.dir}/backups`)
  const loss = ['data-loss', 'IngressRoute default/by-hand', 'traefik', 'discard'] as const
  for (const vars of [
    { k3s_disable: ['traefik'] },
    { server_config_yaml: 'disable: runtimes,traefik' },
    { extra_server_args: '--disable=traefik' },
  ])
    await cluster.refuses(loss, 'apply', '--yes', JSON.stringify(vars))
  const dropIn = '/etc/rancher/k3s/config.yaml.d/own.yaml'
  await cluster.sh('server-1', `mkdir -p "$(dirname ${dropIn})" && echo 'disable+: [traefik]' >${dropIn}`)
  for (const playbook of ['cluster', 'upgrade']) await cluster.refuses(loss, playbook)
  await cluster.sh('server-1', `rm ${dropIn}`)

  const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'traefik' }
  const uid = await cluster.kubectl('get deployment/traefik -n kube-system -o jsonpath={.metadata.uid}')
  const owned = claim('owned', '1Mi', { namespace: 'kube-system', ownerReferences: [{ ...owner, uid }] })
  await cluster.kubectl(`create -f - <<END\n${JSON.stringify(owned)}\nEND`)
  await cluster.refuses(['data-loss', 'kube-system/owned'], 'cluster', '{"k3s_disable": ["traefik"]}')

  const others = { k3s_disable: ['coredns', 'servicelb', 'local-storage', 'metrics-server'] }
  const plan = (await cluster.play('apply', '--check', JSON.stringify(others))).split('\nPLAN\n')[1]!
  assert.match(plan, /coredns: .*Deployment kube-system\/coredns/)
  assert.match(plan, /servicelb: .*used by Service kube-system\/traefik/)
  assert.match(plan, /local-storage: .*StorageClass local-path.*used by PersistentVolumeClaim default\/notes/)
  assert.match(plan, /metrics-server: .*APIService/)
  await expectNote(cluster)

  cluster.set({ k3s_disable: ['traefik'] })
  const output = await cluster.play('apply', '--yes', 'discard_data=true')
  assert.match(output, /PLAN\n.*delete IngressRoute default\/by-hand.*used by Ingress default\/notes/s)
  await eventually(async () =>
    assert.doesNotMatch(await cluster.kubectl('get crd,helmcharts -A -o name'), /traefik/),
  )
  assert.doesNotMatch(await cluster.play('apply', '--check'), /disabling/)
}

export async function restoreComponents(cluster: ExampleCluster): Promise<void> {
  const { options } = latestBackup(cluster)
  cluster.set({ k3s_disable: undefined, server_config_yaml: { 'write-kubeconfig-mode': '0640' } })
  await cluster.refuses(['data-loss', 'traefik'], 'restore', ...options)
  await apply(cluster)
  assert.match(
    await cluster.play('restore', ...options),
    /differ from the backup: write-kubeconfig-mode is 0640, but was \(not set\)$/m,
  )
  await expectNote(cluster)
  await eventually(() => cluster.play('status', 'strict=true'))
}

export async function lostVolume(cluster: ExampleCluster): Promise<void> {
  cluster.setAgents([])
  await cluster.play('apply', 'prune_nodes=true', 'discard_volumes=true', '--yes')
  const warnings = async () => (await readStatus(cluster)).warnings.join('\n')
  const command = /default\/notes.*agent-1.* kubectl (.*?),/.exec(await warnings())?.[1]
  assert.ok(command)
  await cluster.kubectl(`${command} --timeout=60s`)
  await eventually(async () => assert.doesNotMatch(await warnings(), /PVC/))
}
