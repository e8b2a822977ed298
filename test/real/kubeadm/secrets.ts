import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { combine } from '../../../runner/expression/helpers/data.js'
import { openBundle } from '../../support/bundle.js'
import { allReports, assertNoMarkers, kubeadmSecrets } from '../../support/planted-secrets.js'
import type { Cluster } from '../driver/cluster.js'

/** Plants secrets in a running cluster, searches all outputs for them, and removes them again. */
export async function secrets(cluster: Cluster): Promise<void> {
  const folder = join(cluster.dir, 'outputs')
  const [server] = cluster.servers as [string]
  const address = cluster.addressOf(server)
  const inventory = readFileSync(cluster.inventory)
  const plant = (round: number) => {
    writeFileSync(cluster.inventory, inventory)
    cluster.set(combine(cluster.vars, kubeadmSecrets(round, address)) as Record<string, unknown>)
  }
  const play = async (name: string, playbook: string, ...words: string[]) =>
    writeFileSync(
      join(folder, `${name}.txt`),
      await cluster.play(playbook, ...words, ...allReports(folder, name)),
    )
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)

  plant(1)
  await play('change', 'cluster')
  assert.match(cluster.read(server, '/etc/kubernetes/manifests/kube-scheduler.yaml'), /PLANT1env/)
  // From here on, the markers of the first round are only on the hosts.
  plant(2)
  await play('check', 'cluster', '--check')
  await play('status', 'status', `bundle=${folder}/bundle.tar.gz`)
  assert.match(Object.values(openBundle(`${folder}/bundle.tar.gz`)).join(), /name: LICENSE/)
  await cluster.regenerateInventory()
  writeFileSync(join(folder, 'described.yaml'), readFileSync(join(cluster.dir, 'described.yaml')))
  rmSync(join(cluster.dir, 'described.yaml'))

  writeFileSync(cluster.inventory, inventory)
  cluster.set({ cluster_manifests: cluster.vars.cluster_manifests ?? [] })
  await play('remove', 'cluster')
  assertNoMarkers(folder)
}
