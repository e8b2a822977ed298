import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { restartTwice } from '../../real/k3s/secrets.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { contextOf, latestBackup } from '../../real/shared/backups.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const cluster = new LossyCluster(openLab(ourLabDir()), { root, program })
const servers = ['server-1', 'server-2']
let [encrypted, plain] = ['', '']

afterAll(() => cluster.reinstall([...servers, 'agent-1']))

async function backupHasSecret(): Promise<boolean> {
  await cluster.tsplay(['backup'])
  const folder = latestBackup(cluster)
  const name = readdirSync(folder).find((each) => each.startsWith('snapshot'))!
  return readFileSync(join(folder, name)).includes(btoa('kept'))
}

async function restore(backup: string): Promise<void> {
  await cluster.play('restore', `backup=${backup}`, `confirm=${contextOf(cluster)}`, 'other_cluster=true')
  await restartTwice(cluster)
}

it('a cluster without encryption stays so, also on a new server, and status warns', async () => {
  await cluster.create(['server-1'], ['agent-1'], {
    server_config_yaml: { 'cluster-init': true, 'secrets-encryption': false },
  })
  await cluster.sh('server-1', "sed -i '/^secrets-encryption/d' /etc/rancher/k3s/config.yaml")
  cluster.set({ server_config_yaml: undefined })
  await cluster.reinstall(['server-2'])
  cluster.setGroups(servers, ['agent-1'])
  await cluster.tsplay(['apply', '--yes'])
  expect(await backupHasSecret()).toBe(true)
  plain = latestBackup(cluster)
  expect(await cluster.status()).toMatchObject({
    warnings: expect.arrayContaining([expect.stringContaining('not encrypted')]),
    notices: expect.arrayContaining([expect.objectContaining({ code: 'plain-secrets' })]),
  })
})

it('a new cluster encrypts', async () => {
  await cluster.reinstall(cluster.hosts)
  cluster.set({ preflight_skip: ['servers'] })
  await cluster.tsplay(['apply', '--yes'])
  await cluster.addData()
  expect(await backupHasSecret()).toBe(false)
  encrypted = latestBackup(cluster)
})

it('a restore follows its data, in both directions', async () => {
  await restore(plain)
  expect(await backupHasSecret()).toBe(true)
  await restore(encrypted)
  expect(await backupHasSecret()).toBe(false)
  await cluster.changesNothing('cluster')
})
