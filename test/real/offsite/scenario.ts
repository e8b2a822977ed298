import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { LossyCluster } from '../losses/cluster.js'
import { copySteps } from './copies.js'
import { etcdSteps } from './etcd.js'
import type { Site } from './site.js'
import { Store } from './store.js'

/** Scheduled backups go to a real S3 server, and restore the cluster on new servers. */
export function offsiteScenario(datastore: 'etcd' | 'sqlite' | 'kubeadm'): Scenario<Site> {
  const isK3s = datastore !== 'kubeadm'
  const servers = datastore === 'etcd' ? 4 : 2
  let store: Store | undefined
  return {
    lab: { nodes: servers + 1, servers, kubeadm: !isK3s, k3s: isK3s ? options.k3s : '' },
    async prepare(lab) {
      rmSync(join(lab.dir, 'store'), { recursive: true, force: true })
      if (isK3s) await isolateNetwork(lab.dir, stateOf(lab.dir))
    },
    async open(lab) {
      store = await Store.open(lab)
      return { cluster: new LossyCluster(lab), store }
    },
    close: () => void store?.stop(),
    steps: datastore === 'etcd' ? etcdSteps : copySteps,
  }
}
