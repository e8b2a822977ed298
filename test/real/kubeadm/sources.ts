import assert from 'node:assert/strict'
import { copyFileSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Cluster } from '../driver/cluster.js'
import { createCanaries } from '../shared/canaries.js'
import { leftovers } from './daily.js'
import { filesOf, importImages, installContainerd, makeRepository, serve } from './repository.js'

const spare = 'agent-2'

/** Creates a cluster with an external etcd, which runs as a system service on the server. */
export async function external(cluster: Cluster): Promise<void> {
  await cluster.sh(
    'server-1',
    '{ apt-get update -q && apt-get install -qy --no-install-recommends etcd-server; } </dev/null',
  )
  const config = {
    ...(cluster.vars.kubeadm_cluster_config as object),
    etcd: { external: { endpoints: ['http://127.0.0.1:2379'] } },
  }
  cluster.set({ kubeadm_cluster_config: config })
  await cluster.play('cluster')
  await createCanaries(cluster)
  await cluster.refuses('unsupported', 'backup')
}

/** Checks that a reset keeps the external etcd and its data. */
export async function release(cluster: Cluster): Promise<void> {
  await cluster.play('reset', cluster.confirmation)
  await cluster.sh(
    'server-1',
    'test "$(systemctl show -P NRestarts etcd)" = 0 && pgrep -x etcd && ls /var/lib/etcd/default/member',
  )
}

/** Joins the spare host while serving `dir` over HTTP, runs the `check` script on it, and removes the host again. */
async function joinFrom(
  cluster: Cluster,
  dir: string,
  varsOf: (url: string) => object,
  check: string,
): Promise<void> {
  const { url, close } = await serve(cluster, dir)
  const { servers, agents } = cluster
  try {
    // Without airgap_dir, the images must be imported beforehand.
    await installContainerd(cluster, spare)
    await importImages(cluster, spare)
    cluster.setGroups(servers, [...agents, spare])
    cluster.setHostVars(spare, {
      airgap_dir: null,
      ...varsOf(url),
    })
    await cluster.play('scale')
    await cluster.sh(spare, check)
    await cluster.changesNothing('cluster')
    await cluster.play('remove-node', `node=${spare}`)
    cluster.setGroups(servers, agents)
    assert.equal(await cluster.sh(spare, leftovers(cluster)), '')
  } finally {
    close()
  }
}

export const mirror = async (cluster: Cluster): Promise<void> =>
  joinFrom(
    cluster,
    await filesOf(cluster),
    (url) => ({ kubeadm_mirror: url }),
    'test -L /usr/local/bin/kubelet',
  )

export async function packages(cluster: Cluster): Promise<void> {
  const vars = (url: string) => ({ kubeadm_install: 'packages', kubeadm_package_repository: url })
  await joinFrom(cluster, await makeRepository(cluster), vars, 'apt-mark showhold | grep -x kubelet')
}

export async function chart(cluster: Cluster): Promise<void> {
  const helm = resolve(import.meta.dirname, '../../../.lab-kubernetes/helm3/bin/helm')
  copyFileSync(helm, cluster.pathOn('server-1', 'usr/local/bin/helm'))
  await cluster.sh(
    'server-1',
    `mkdir -p /srv/chart/templates && cd /srv/chart && echo '{ apiVersion: v2, name: shop, version: 1.0.0 }' >Chart.yaml
    printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata: { name: shop-{{ .Values.size }} }' >templates/map.yaml`,
  )
  cluster.set({
    cluster_charts: [{ name: 'shop', chart: '/srv/chart', namespace: 'shop', values: { size: 3 } }],
  })
  await cluster.play('addons')
  await cluster.kubectl('get configmap -n shop shop-3')
}
