import assert from 'node:assert/strict'
import { copyFileSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '../driver/eventually.js'
import { expectProblem, type Refusal, readReport } from '../driver/report.js'
import { keeper, type LossyCluster } from '../losses/cluster.js'
import { expectRecovery, type Site } from './site.js'
import { bucket, keys } from './store.js'

const folder = 'shop'
const remote = (name: string): string => `:s3:${bucket}/${folder}/${name}`

export const bucketSettings = ({ store }: Site) => ({
  'etcd-s3-endpoint': store.endpoint,
  'etcd-s3-insecure': true,
  'etcd-s3-bucket': bucket,
  'etcd-s3-folder': folder,
  'etcd-s3-access-key': keys.id,
  'etcd-s3-secret-key': keys.secret,
})

const withS3 = (settings: object) => ({
  server_config_yaml: { 'cluster-init': true, 'etcd-s3': true, 'etcd-snapshot-compress': true, ...settings },
})

/** Waits for a scheduled snapshot that is taken after this call, and returns its name. */
function nextUpload({ store }: Site): Promise<string> {
  const now = Date.now() / 1000
  return eventually(async () => {
    const names = await store.list(folder)
    return (
      names.find((name) => Number(/^etcd-snapshot-.*-(\d{10})/.exec(name)?.[1]) > now) ??
      assert.fail('no upload')
    )
  })
}

const restore = (cluster: LossyCluster, snapshot: string, ...more: string[]): string[] => [
  ...['restore', '--snapshot', snapshot, '--confirm', String(cluster.vars.cluster_context)],
  ...more,
]

/** Asserts that a restore fails with this problem, and stops no node. */
async function expectRefusal({ cluster }: Site, refusal: Refusal, ...words: [string, ...string[]]) {
  const processes = () => cluster.onAll('systemctl show -P MainPID k3s k3s-agent')
  const before = await processes()
  await cluster.runFailing(refusal, [...restore(cluster, ...words), '-i', 'inventory.yaml'])
  assert.deepEqual(await processes(), before)
}

async function backupFindings({ cluster }: Site): Promise<string> {
  const { findings } = await cluster.status()
  return JSON.stringify(findings.filter(({ code }) => code === 'scheduled-backup'))
}

/** These exist only in the bucket, and k3s does not prune them. */
const whole = 'whole-server-1-1700000000.zip'
const truncated = 'truncated-server-1-1700000000.zip'

export const etcdSteps: Record<string, (site: Site) => Promise<void>> = {
  async create(site) {
    const { cluster, store } = site
    await cluster.create(['server-1'], [keeper], {
      cluster_backup_interval: '1m',
      token: 'the-token-of-the-inventory',
      ...withS3(bucketSettings(site)),
    })
    await cluster.lab.install('server-1', 'curl')
    await cluster.tsplay(['backup'])
    const backups = join(cluster.dir, 'backups', String(cluster.vars.cluster_context))
    copyFileSync(
      join(backups, readdirSync(backups).find((name) => /^\d/.test(name))!, 'token'),
      join(cluster.dir, 'token'),
    )
    rmSync(join(cluster.dir, 'backups'), { recursive: true })
    const file = join(cluster.dir, 'snapshot.zip')
    await store.rclone('copyto', remote(await nextUpload(site)), file)
    await store.rclone('copyto', file, remote(whole))
    truncateSync(file, 100_000)
    await store.rclone('moveto', file, remote(truncated))
    assert.match((await cluster.tsplay(['snapshots'])).output, new RegExp(`S3 .* ${whole}`))
    assert.equal(await backupFindings(site), '[]')
  },

  async wrongKey(site) {
    const wrong = (key: string) =>
      ['-e', JSON.stringify({ snapshot_s3: { [key]: 'PLANTED-wrong' } })] as const
    await expectRefusal(site, ['bucket', 'SignatureDoesNotMatch'], whole, ...wrong('secret-key'))
    await expectRefusal(site, ['bucket', 'InvalidAccessKeyId'], whole, ...wrong('access-key'))
  },

  truncatedObject: (site) => expectRefusal(site, ['unusable-backup', truncated, 'damaged'], truncated),

  async deadBucket(site) {
    const { cluster, store } = site
    await store.stop()
    await expectRefusal(site, ['bucket', 'Failed to connect'], whole)
    await eventually(async () => assert.match(await backupFindings(site), /upload to S3 has failed/))
    expectProblem((await cluster.report('snapshots')).warnings, 'bucket')
    await cluster.tsplay(restore(cluster, 'latest'))
    await cluster.expectData()
    await store.start()
    await eventually(async () => assert.equal(await backupFindings(site), '[]'))
  },

  async configSecret(site) {
    const { cluster } = site
    cluster.set(withS3({ 'etcd-s3-config-secret': 's3' }))
    await cluster.tsplay(['apply', '--yes'])
    assert.match(await backupFindings(site), /kube-system\/s3/)
    const literals = Object.entries(bucketSettings(site)).map(
      ([key, value]) => `--from-literal=${key}=${value}`,
    )
    await cluster.kubectl(`-n kube-system create secret generic s3 ${literals.join(' ')}`)
    await cluster.kubectl('delete secret canary')
    await cluster.tsplay(restore(cluster, whole))
    await cluster.expectData()
    cluster.set(withS3(bucketSettings(site)))
    await cluster.tsplay(['apply', '--yes'])
  },

  async lostServers(site) {
    const { cluster } = site
    await nextUpload(site)
    await cluster.reinstall(['server-1'])
    const servers = ['server-2', 'server-3', 'server-4']
    await cluster.reinstall(servers)
    cluster.setGroups(servers, [])
    const { output } = await cluster.tsplay(['plan', '--output=jsonl'])
    expectProblem(readReport(output).warnings, ['bucket', 'etcd-s3-folder', 'latest'])
    cluster.setGroups(servers, [keeper])
  },

  async newServers(site) {
    const { cluster } = site
    await expectRecovery(site, ['--snapshot', 'latest', '--snapshot-token-file', 'token'])
    assert.doesNotMatch(
      readFileSync(join(cluster.dir, 'playbooks.log'), 'utf8').replace(/^\$ .*/gm, ''),
      /PLANTED|X-Amz/,
    )
  },
}
