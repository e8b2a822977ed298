import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  expectOwnTokens,
  killedTokenChange,
  reinstalledAgent,
  removedAgent,
  returnedAgent,
  returnWithoutCertificates,
  savedToken,
  sharedToken,
  shareToken,
  tokenOf,
} from '../../real/k3s/tokens.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { contextOf, latestBackup } from '../../real/shared/backups.js'

import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const cluster = new LossyCluster(openLab(ourLabDir()), { root, program })
const hosts = ['server-1', 'agent-1', 'agent-2']

beforeAll(() => cluster.create(['server-1'], hosts.slice(1), { token: undefined, sqlite: 'stop' }))
afterAll(() => cluster.reinstall(hosts))

it('gives each agent a token of its own', async () => {
  await expectOwnTokens(cluster)
  expect(await tokenOf(cluster, 'agent-1')).not.toBe(await tokenOf(cluster, 'agent-2'))
  await returnWithoutCertificates(cluster, 'agent-1')
})

it('needs the token in the inventory to enable uploads', async () => {
  const uploads = { server_config_yaml: { 'cluster-init': true, 'etcd-s3': true } }
  await cluster.refuses('token-copy', 'cluster', JSON.stringify(uploads))
})

it('needs a copy of a new token while the servers upload', () =>
  cluster.refuses('token-copy', 'token', JSON.stringify({ k3s_uploads: true })))

it('leaves the token of the servers on agents that have it, until it is changed', async () => {
  await shareToken(cluster)
  await cluster.tsplay(['apply', '--yes'])
  await cluster.tsplay(['backup'])
  await sharedToken(cluster)
})

it('restores data that knows neither the present token of the servers nor those of the agents', async () => {
  await cluster.play('restore', `backup=${latestBackup(cluster)}`, `confirm=${contextOf(cluster)}`)
  await expectOwnTokens(cluster)
  await cluster.changesNothing('cluster')
})

it('keeps a token that was saved before', () => savedToken(cluster))
it('reports a killed change, and refuses another token until it is finished', () =>
  killedTokenChange(cluster))
it('revokes the former token of a reinstalled agent', () => reinstalledAgent(cluster))
it('leaves a removed agent out of an upgrade', () => returnedAgent(cluster))
it('revokes the token of a removed agent', () => removedAgent(cluster))
