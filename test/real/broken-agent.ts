import assert from 'node:assert/strict'
import type { Cluster } from './cluster.js'
import { expectNodes, failingCommand, tsplay, tsplayApply } from './shared/apply.js'

/** Changes the token while the first agent cannot start. The other agent must still be able to. */
export async function tokenWithBrokenAgent(cluster: Cluster): Promise<void> {
  const file = '/etc/rancher/k3s/config.yaml.d/broken.yaml'
  cluster.setAgents(['agent-1', 'agent-2'])
  await tsplayApply(cluster, '--yes')
  await cluster.sh('agent-1', `systemctl stop k3s-agent; echo 'snapshotter: none' >${file}`)
  await failingCommand(cluster, 'token', '-e', 'k3s_start_timeout=60')
  await cluster.sh('agent-2', 'timeout 120 systemctl restart k3s-agent')
  const token = (await cluster.sh('server-1', 'cat /var/lib/rancher/k3s/server/token')).split(':').at(-1)!
  assert.ok((await cluster.sh('agent-2', 'cat /etc/rancher/k3s/config.yaml')).includes(token))
  await cluster.sh('agent-1', `rm ${file}`)
  await tsplay(cluster, ['token', '--yes'])
  await expectNodes(cluster, 'agent-1', 'agent-2', 'server-1')
}
