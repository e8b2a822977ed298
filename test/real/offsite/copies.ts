import assert from 'node:assert/strict'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '../driver/eventually.js'
import { keeper } from '../losses/cluster.js'
import { expectRecovery, type Site } from './site.js'
import { bucket, keys } from './store.js'

/** `cluster_backup_command` with rclone, as in the manual. The isolated hosts get the program from the controller. */
export const copySteps: Record<string, (site: Site) => Promise<void>> = {
  create: ({ cluster }) => cluster.create(['server-1'], [keeper]),

  async schedule({ cluster, store }) {
    const { root } = cluster.lab.hosts.find(({ name }) => name === 'server-1')!
    copyFileSync(join(store.bin, 'rclone'), join(root, 'usr/local/bin/rclone'))
    cluster.set({
      cluster_backup_interval: '1m',
      cluster_backup_command: `rclone ${store.rcloneOptions.join(' ')} copy "$1" ":s3:${bucket}/$(hostname)/$(basename "$1")"`,
      cluster_backup_credentials: {
        RCLONE_S3_ACCESS_KEY_ID: keys.id,
        RCLONE_S3_SECRET_ACCESS_KEY: keys.secret,
      },
    })
    await cluster.tsplay(['apply', '--yes'])
    // The first copy is complete once the second has begun.
    await eventually(async () => assert.ok((await store.list('server-1')).length > 1))
    await cluster.tsplay(['status', '--strict'])
  },

  async lostServers(site) {
    const { cluster, store } = site
    await cluster.reinstall(['server-1'])
    await cluster.substitute(['server-1'])
    const [time] = await store.list('server-1')
    await store.rclone('copy', `:s3:${bucket}/server-1/${time}`, join(cluster.dir, time!))
    await expectRecovery(site, [`./${time}`])
  },
}
