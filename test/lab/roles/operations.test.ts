import { afterAll, beforeAll, expect, vi } from 'vitest'
import { isNightly } from '../../nightly.js'
import { describeCertificates } from './operations/certificates.js'
import { describeCheck } from './operations/check.js'
import { hosts, operatedCluster } from './operations/cluster.js'
import { describeElsewhere } from './operations/elsewhere.js'
import { describeKubeconfig } from './operations/kubeconfig.js'
import { describePower } from './operations/power.js'
import { describeReset } from './operations/reset.js'
import { describeRestore } from './operations/restore.js'
import { describeSecrets } from './operations/secrets.js'
import { describeSingle } from './operations/single.js'
import { describeStatus } from './operations/status.js'
import { failures } from './play.js'

// Each test runs several playbooks, and `play` applies a timeout to each.
vi.setConfig({ testTimeout: 300_000 })

const cluster = operatedCluster()

beforeAll(async () => {
  await Promise.all(hosts.map((name) => cluster.lab.fresh(name)))
  if (isNightly) await cluster.lab.install('server-2', 'iptables')
  await cluster.k3s.sh('agent-1', 'sysctl -q -w net.ipv4.ip_forward=0')
  expect(failures(await cluster.run('cluster'))).toBe('')
  expect(await cluster.kubectl('create namespace precious')).toContain('created')
})

afterAll(async () => {
  await Promise.all([...hosts, 'agent-2'].map((name) => cluster.lab.fresh(name)))
})

describeStatus(cluster)
describeKubeconfig(cluster)
describeCheck(cluster)
// CI rotates the token, the key and the certificates in life/life.test.ts.
if (isNightly) {
  describeSecrets(cluster)
  describeCertificates(cluster)
}
describePower(cluster)
describeRestore(cluster)
// CI resets in cluster.test.ts, and restores a single server in earlier-playbooks.test.ts.
if (isNightly) {
  describeReset(cluster)
  describeSingle(cluster)
  describeElsewhere(cluster)
}
