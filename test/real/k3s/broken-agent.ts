import { expectNodes, tsplayApply } from '../shared/apply.js'
import type { ExampleCluster } from './example.js'
import { expectOwnTokens, shareToken } from './tokens.js'

/** Changes the token while the first agent cannot start. The other agent must still be able to. */
export async function tokenWithBrokenAgent(cluster: ExampleCluster): Promise<void> {
  const file = '/etc/rancher/k3s/config.yaml.d/broken.yaml'
  cluster.setAgents(['agent-1', 'agent-2'])
  await tsplayApply(cluster, '--yes')
  await shareToken(cluster)
  await cluster.sh('agent-1', `systemctl stop k3s-agent; echo 'snapshotter: none' >${file}`)
  await cluster.runFailing(['node-failed', 'CRI plugin'], ['token', '--yes', '-i', 'inventory.yaml'])
  await cluster.sh('agent-2', 'timeout 120 systemctl restart k3s-agent')
  await expectOwnTokens(cluster, ['agent-2'])
  await cluster.sh('agent-1', `rm ${file}`)
  await cluster.tsplay(['token', '--yes'])
  await expectNodes(cluster, 'agent-1', 'agent-2', 'server-1')
}
