/** Steps that check the tokens of agents and the encryption of Secrets, through changes and losses of three servers. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { issue } from '../../lab/k3s/src/pki/issue.js'
import { options } from '../driver/options.js'
import { buildIn } from '../driver/program.js'
import { expectSurvival, restartTwice } from '../k3s/secrets.js'
import {
  expectOwnTokens,
  reinstalledAgent,
  removedAgent,
  savedToken,
  secretPart,
  serverToken,
} from '../k3s/tokens.js'
import { keeper } from '../losses/cluster.js'
import { servers } from '../shared/apply.js'
import { latestBackup } from '../shared/backups.js'
import { bucketSettings } from './etcd.js'
import type { Site } from './site.js'

const firstToken = 'the-first-token-of-the-inventory'
const word = 'a-word-in-a-secret'

const uploads = (site: Site, more = {}) => ({
  server_config_yaml: { 'etcd-s3': true, ...bucketSettings(site), ...more },
})

export const secretSteps: Record<string, (site: Site) => Promise<void>> = {
  async create(site) {
    const { cluster } = site
    await cluster.create(servers, [keeper], { token: firstToken, ...uploads(site) })
    await cluster.kubectl(`create secret generic hidden --from-literal=word=${word}`)
    await cluster.kubectl('create configmap shown --from-literal=word=a-word-in-a-map')
    await cluster.tsplay(['backup'])
    const snapshot = readFileSync(join(latestBackup(cluster), 'snapshot'))
    assert.deepEqual([snapshot.includes(word), snapshot.includes('a-word-in-a-map')], [false, true])
    await expectOwnTokens(cluster)
  },

  async join({ cluster }) {
    await cluster.reinstall(['agent-2'])
    cluster.setAgents([keeper, 'agent-2'])
    await cluster.tsplay(['apply', '--yes'])
    await reinstalledAgent(cluster)
  },

  async token({ cluster }) {
    await cluster.refuses('token-copy', 'token')
    await savedToken(cluster)
    cluster.set({ token: secretPart(await serverToken(cluster)) })
    await expectSurvival(cluster)
  },

  /** The inventory asks for no encryption, but the data decides. */
  async fromBucket(site) {
    const { cluster } = site
    await cluster.sh('server-1', 'k3s etcd-snapshot save')
    await cluster.reinstall(servers)
    cluster.set(uploads(site, { 'secrets-encryption': false }))
    await cluster.tsplay(['restore', '--snapshot', 'latest', '--snapshot-token-file', 'saved/token'])
    cluster.set(uploads(site))
    await expectSurvival(cluster)
  },

  /** The backup has the first token, and lacks agent-2. */
  async fromBackup({ cluster }) {
    await cluster.reinstall(servers)
    await cluster.tsplay(['restore', latestBackup(cluster)])
    cluster.set({ token: firstToken })
    await expectSurvival(cluster)
    await cluster.expectData()
  },

  async newCa({ cluster }) {
    const read = async (suffix: string) =>
      `${await cluster.sh('server-1', `cat /var/lib/rancher/k3s/server/tls/server-ca.${suffix}`)}\n`
    const root = { cert: await read('crt'), key: await read('key') }
    const { cert, key } = issue({ commonName: 'next', ca: root, isCa: true, days: 300 })
    const folder = join(cluster.dir, 'ca')
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'server-ca.key'), key)
    writeFileSync(join(folder, 'server-ca.crt'), cert + root.cert)
    await cluster.play('certificates', `ca_dir=${folder}`)
    await cluster.play('certificates', 'rotate=true', `--limit=${keeper}`)
    await expectSurvival(cluster)
  },

  remove: ({ cluster }) => removedAgent(cluster),
}

/** A cluster of the last release has no encryption, and its agent has the token of the servers. */
export const earlierSecretSteps: Record<string, (site: Site) => Promise<void>> = {
  async create(site) {
    const { cluster } = site
    assert.ok(options.earlier, 'this step needs --earlier DIR')
    await cluster.create(servers, [keeper], uploads(site), buildIn(resolve(options.earlier)))
    await cluster.sh('server-1', 'k3s etcd-snapshot save')
    writeFileSync(join(cluster.dir, 'token'), await serverToken(cluster))
  },

  async join({ cluster }) {
    await cluster.reinstall(['agent-2'])
    cluster.setAgents([keeper, 'agent-2'])
    await cluster.tsplay(['apply', '--yes'])
    await expectOwnTokens(cluster, ['agent-2'])
    await removedAgent(cluster)
  },

  async fromBucket({ cluster }) {
    await cluster.reinstall(servers)
    await cluster.tsplay(['restore', '--snapshot', 'latest', '--snapshot-token-file', 'token'])
    await restartTwice(cluster)
    await cluster.tsplay(['apply', '--yes'])
    await cluster.expectData()
  },

  /** The run is killed when the agent has its own token, and not all servers have restarted. */
  async interruptedToken({ cluster }) {
    const saved = `save_token=${join(cluster.dir, 'token')}`
    await cluster.kill('token', keeper, '/etc/rancher/k3s/config.yaml', /::\w{6}\.\w{16}/, saved)
    await cluster.play('token', saved)
    assert.equal(
      readFileSync(join(cluster.dir, 'token'), 'utf8').trim(),
      secretPart(await serverToken(cluster)),
    )
    await expectSurvival(cluster)
  },
}
