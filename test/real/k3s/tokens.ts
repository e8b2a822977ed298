import assert from 'node:assert/strict'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from '../losses/cluster.js'
import { readStatus } from '../shared/status.js'

const config = '/etc/rancher/k3s/config.yaml'

export const serverToken = (cluster: Cluster): Promise<string> =>
  cluster.sh(cluster.servers[0]!, 'cat /var/lib/rancher/k3s/server/token')

export const secretPart = (token: string): string => token.split(':').at(-1)!

export const tokenOf = async (cluster: Cluster, agent: string): Promise<string> =>
  secretPart(await cluster.sh(agent, `grep '^token: ' ${config}`))

/** Gives the agents the token of the servers, as in the clusters of tsplay 0.8.0. */
export async function shareToken(cluster: Cluster): Promise<void> {
  await cluster.onAll(`sed -i 's/^token: .*/token: ${await serverToken(cluster)}/' ${config}`, cluster.agents)
}

/** Returns the status with which the first server answers a join token. */
async function answerTo(cluster: Cluster, token: string, path: string): Promise<number> {
  const ca = await cluster.sh(cluster.servers[0]!, 'cat /var/lib/rancher/k3s/server/tls/server-ca.crt')
  const url = `https://${cluster.addressOf(cluster.servers[0]!)}:6443${path}`
  return new Promise((resolve, reject) =>
    request(url, { ca, agent: false, headers: { authorization: `Bearer ${token}` } }, (response) =>
      resolve(response.resume().statusCode!),
    )
      .on('error', reject)
      .end(),
  )
}

/** Asserts that no file of these agents has the token of the servers, and that their own tokens only join an agent. */
export async function expectOwnTokens(cluster: Cluster, agents = cluster.agents): Promise<void> {
  const password = secretPart(await serverToken(cluster))
  const folders = '/etc /root /home /tmp /var/tmp /var/lib/rancher/k3s/agent'
  for (const agent of agents) {
    const search = `grep -rlsF -D skip --exclude-dir=containerd --exclude-dir=images -e '${password}' ${folders}`
    assert.equal(await cluster.sh(agent, `${search} || :`), '')
    const token = await tokenOf(cluster, agent)
    await eventually(async () => assert.equal(await answerTo(cluster, token, '/v1-k3s/config'), 200))
    for (const path of ['/v1-k3s/server-bootstrap', '/api/v1/namespaces/kube-system/secrets'])
      assert.equal(await answerTo(cluster, token, path), 403, path)
  }
}

const processes = (cluster: Cluster, hosts = cluster.hosts) =>
  cluster.onAll('systemctl show -P MainPID k3s k3s-agent', hosts)

/** Without its certificates, as after their expiry, an agent needs its token. */
export async function returnWithoutCertificates(cluster: Cluster, agent: string): Promise<void> {
  await cluster.sh(
    agent,
    'systemctl stop k3s-agent; rm /var/lib/rancher/k3s/agent/client-kubelet.*; timeout 180 systemctl start k3s-agent',
  )
}

export async function reinstalledAgent(cluster: LossyCluster): Promise<void> {
  const old = await tokenOf(cluster, 'agent-2')
  await cluster.reinstall(['agent-2'])
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-2'), /NotReady/))
  await cluster.tsplay(['apply', '--yes'])
  await expectOwnTokens(cluster)
  await expectRevoked(cluster, old)
}

const expectRevoked = (cluster: Cluster, token: string) =>
  eventually(async () => assert.equal(await answerTo(cluster, token, '/v1-k3s/config'), 401))

/** An agent that was removed while it was off returns with its data. `upgrade` leaves it alone, and `apply` joins it. */
export async function returnedAgent(cluster: LossyCluster): Promise<void> {
  const [old, next] = cluster.lab.releases as [string, string]
  const nodes = () => cluster.kubectl('get nodes --no-headers')
  await cluster.cut(['agent-2'])
  await eventually(async () => assert.match(await nodes(), /^agent-2 +NotReady/m))
  await cluster.tsplay(['remove-node', 'agent-2', '--yes'])
  await cluster.boot(['agent-2'])

  const { output } = await cluster.tsplay(['upgrade', next, '--yes'])
  assert.match(output, /the cluster has no node agent-2, so this host is skipped/)
  assert.doesNotMatch(await nodes(), new RegExp(`agent-2|${RegExp.escape(old)}`))
  assert.ok((await cluster.sh('agent-2', 'k3s --version')).includes(old))

  cluster.set({ k3s_version: next })
  await cluster.tsplay(['apply', '--yes'])
  assert.match(await nodes(), new RegExp(`^agent-2 +Ready .*${RegExp.escape(next)}`, 'm'))
}

/** A token change is killed after k3s has stored the new token. The next run must not keep that in place of its own. */
export async function killedTokenChange(cluster: LossyCluster): Promise<void> {
  const [first, second] = ['first-token-of-the-test', 'second-token-of-the-test'].map((token) => {
    writeFileSync(join(cluster.dir, token), token)
    return `new_token_file=${join(cluster.dir, token)}`
  }) as [string, string]
  await cluster.kill('token', cluster.servers[0]!, '/var/lib/rancher/k3s/server/token', /first-token/, first)
  await cluster.tsplay(['status', '--strict'], { exitCodes: [2] })
  await cluster.refuses('unfinished', 'token', second)
  assert.deepEqual(
    (await cluster.status()).diagnoses.map(({ cause }) => cause),
    ['unfinished'],
  )
  await cluster.tsplay([...cluster.firstCommand, '--yes'])
  assert.equal(secretPart(await serverToken(cluster)), 'first-token-of-the-test')
  assert.deepEqual((await cluster.status()).diagnoses, [])
}

export async function removedAgent(cluster: Cluster): Promise<void> {
  const token = await tokenOf(cluster, 'agent-2')
  await cluster.tsplay(['remove-node', 'agent-2', '--yes'])
  cluster.setAgents(['agent-1'])
  await expectRevoked(cluster, token)
}

/** Agents with the token of the servers keep it, until the remedy of `status` replaces it. */
export async function sharedToken(cluster: Cluster): Promise<void> {
  const isReported = async () =>
    (await readStatus(cluster)).warnings.some((text) => /agent-1.* token/.test(text))
  const exposed = secretPart(await serverToken(cluster))
  const before = await processes(cluster)
  await cluster.tsplay(['apply', '--yes'])
  assert.deepEqual(await processes(cluster), before)
  assert.equal(await tokenOf(cluster, 'agent-1'), exposed)
  assert.ok(await isReported())
  await cluster.tsplay(['token', '--yes', '--save-token', 'saved/token'])
  assert.notEqual(secretPart(await serverToken(cluster)), exposed)
  await expectOwnTokens(cluster)
  assert.ok(!(await isReported()))
  await cluster.changesNothing('cluster')
}

/** A new token restarts no agent, and keeps the token that was saved before. */
export async function savedToken(cluster: Cluster): Promise<void> {
  const [old, folder] = [secretPart(await serverToken(cluster)), join(cluster.dir, 'saved')]
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'token'), `${old}\n`)
  const before = await processes(cluster, cluster.agents)
  await cluster.tsplay(['token', '--yes', '--save-token', 'saved/token'])
  assert.deepEqual(await processes(cluster, cluster.agents), before)
  const read = (name: string) => readFileSync(join(folder, name), 'utf8').trim()
  assert.equal(read('token'), secretPart(await serverToken(cluster)))
  assert.ok(readdirSync(folder).some((name) => name.startsWith('token-until-') && read(name) === old))
  await expectOwnTokens(cluster)
}
