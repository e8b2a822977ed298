import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { selfSigned } from '../../real/kubeadm/oci.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab, stateOf } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from '../roles/play.js'

// One server. The tests build on each other.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const project = mkdtempSync(join(lab.dir, 'backups-'))
const sh = async (script: string) => (await k3s.sh('server-1', script)).text

function inventory(settings: object): string {
  const data = readInventory(lab)
  const { server, agent } = data.k3s_cluster.children
  server.hosts = { 'server-1': server.hosts['server-1']! }
  agent.hosts = {}
  Object.assign(data.k3s_cluster.vars, { backup_dir: project, token: undefined }, settings)
  return writeInventory(lab, 'backups', data)
}

function run(line: string, settings: object = {}): Promise<PlayResult> {
  const [name, ...words] = line.split(' ')
  return play(inventory(settings), `tsplay ${name}`, ...words)
}

async function succeed(line: string, settings: object = {}): Promise<string> {
  const result = await run(line, settings)
  expect(failures(result)).toBe('')
  return result.output
}

const lossesOf = async (line: string, settings: object = {}) =>
  /Losses and outages\n(( {2}.*\n)+)/.exec(await succeed(`${line} --check --output plain`, settings))?.[1]

/** The cluster that has written the only snapshot in the bucket. */
let writer = 'another'
const bucket = createServer(({ url }, response) => {
  const object = '<Contents><Key>etcd-snapshot-server-1-1790000000</Key></Contents>'
  if (url!.includes('list-type')) response.end(`<ListBucketResult>${object}</ListBucketResult>`)
  else response.writeHead(206, { 'X-Amz-Meta-K3s-Cluster-Id': writer }).end('s')
})
const bridge = `${stateOf(lab.dir).subnet}.1`
await once(bucket.listen(0, bridge), 'listening')
const s3 = {
  'etcd-s3': true,
  'etcd-s3-endpoint': `${bridge}:${(bucket.address() as AddressInfo).port}`,
  'etcd-s3-insecure': true,
  'etcd-s3-bucket': 'b',
  'etcd-s3-access-key': 'the-access-key',
  'etcd-s3-secret-key': 'the-secret-key',
}

afterAll(async () => {
  bucket.close().closeAllConnections()
  rmSync(project, { recursive: true })
  await lab.fresh('server-1')
})

describe('with SQLite', () => {
  const restore = () => `restore ${project}/tsplay-lab/${readdirSync(`${project}/tsplay-lab`).at(-1)}`
  const marked = () => k3s.kubectl('server-1', 'get nodes -l saved=never')

  beforeAll(async () => {
    await lab.fresh('server-1')
    await succeed('cluster --yes')
    await succeed('backup')
  })

  it('the settings of S3 are refused, and the status reports those that a server has', async () => {
    const refused = await run('cluster --check', { server_config_yaml: s3 })
    expect(failures(refused)).toMatch(/etcd-s3.*SQLite.*cluster_backup_command.*cluster-init: true/s)
    k3s.write('server-1', '/etc/rancher/k3s/config.yaml.d/s3.yaml', stringify(s3))
    const status = await run('status --strict')
    await sh('rm /etc/rancher/k3s/config.yaml.d/s3.yaml')
    expect([status.code, status.output]).toEqual([2, expect.stringMatching(/"problems":.*etcd-s3.*SQLite/)])
  })

  it('a stopped cluster is not overwritten without its name', async () => {
    await k3s.kubectl('server-1', 'label node server-1 saved=never')
    await sh('systemctl stop k3s')
    const refused = await run(restore())
    await sh('systemctl start k3s')
    await expect.poll(marked, { timeout: 60_000 }).toMatch(/server-1|No resources/)
    expect(await marked()).toContain('server-1')
    expect([refused.code, refused.output]).toEqual([2, expect.stringContaining('"not-confirmed"')])
  })

  it('a restore and the status say that a replaced token is valid again', async () => {
    await succeed('token --yes')
    expect(await succeed('status')).not.toContain('valid again')
    expect(await lossesOf(restore())).toContain('valid again')
    expect(await succeed(`${restore()} --confirm tsplay-lab`)).toContain('valid again')
    expect(await succeed('status')).toContain('valid again')
  })

  it('a reset deletes only the default backups, and the status then offers the restore', async () => {
    const backUp = 'sleep 1; systemctl start tsplay-backup; ls /var/lib/rancher/k3s/server/tsplay | tail -n 1'
    const byDefault = (await sh(backUp)).trim()
    await succeed('cluster --yes', { cluster_backup_interval: '7d' })
    const asked = (await sh(backUp)).trim()
    const losses = await lossesOf('reset')
    await succeed('reset --confirm tsplay-lab')
    expect(await sh('find /var/backups /var/lib/rancher -name state.db 2>/dev/null')).toMatch(
      new RegExp(`^/var/backups/k3s/[^/]+/tsplay/${RegExp.escape(asked)}/db/state.db\n$`),
    )
    expect(losses).toContain(byDefault)
    expect(await succeed('status --output plain')).toMatch(/restore.*tsplay-lab\/\d/)
  })
})

describe('with etcd', () => {
  const etcd = (settings: object = {}) => ({
    token: 'token-of-the-inventory',
    server_config_yaml: { 'cluster-init': true, ...settings },
  })

  beforeAll(async () => {
    await lab.fresh('server-1')
    await succeed('cluster --yes', etcd())
  })

  it('uploads begin only in a folder without the snapshots of another cluster', async () => {
    const isRefused = async (settings: object) =>
      (await run('cluster --check', etcd(settings))).output.includes('"snapshot-loss"')
    expect(await isRefused(s3)).toBe(true)
    writer = await k3s.kubectl('server-1', 'get namespace kube-system -o jsonpath={.metadata.uid}')
    await succeed('cluster --yes', etcd(s3))
    writer = 'another'
    expect([await isRefused(s3), await isRefused({ ...s3, 'etcd-s3-folder': 'f' })]).toEqual([false, true])
  })

  it("a reset keeps the user's snapshot with its token, and a copy of both restores", async () => {
    await k3s.kubectl('server-1', 'label node server-1 saved=by-hand')
    await sh('k3s etcd-snapshot save --etcd-s3=false --name mine')
    await succeed('reset --confirm tsplay-lab', etcd())
    const server = '/var/lib/rancher/k3s/server'
    expect(await sh(`mkdir -p ${server} && cp -a /var/backups/k3s/*/db ${server}`)).toBe('')
    writeFileSync(`${project}/token`, await sh('cat /var/backups/k3s/*/token'))
    await succeed(`restore --snapshot latest --snapshot-token-file ${project}/token`, {
      ...etcd(),
      token: undefined,
    })
    expect(await k3s.kubectl('server-1', 'get nodes -l saved=by-hand')).toContain('server-1')
  })
})

describe('with kubeadm', () => {
  const kubeadm = { distribution: 'kubeadm', kubeadm_version: 'v1.34.3', k3s_version: undefined }
  const names = ['default', 'asked', 'of another server', 'of another cluster'] as const
  const nameOf = (at: number) => `2026-01-0${9 - at}T030000Z`

  /** Gives the host the CA of a cluster, and one backup of each kind. */
  async function plant(directory: string): Promise<void> {
    await selfSigned(project, 'IP:127.0.0.1')
    const pem = readFileSync(`${project}/ca.pem`, 'utf8')
    const own = new X509Certificate(pem).fingerprint256.replaceAll(':', '').toLowerCase()
    k3s.write('server-1', '/etc/kubernetes/pki/ca.crt', pem)
    k3s.write('server-1', '/etc/kubernetes/tsplay/state', '')
    for (const [at, kind] of names.entries()) {
      const manifest = {
        server: kind === 'of another server' ? 'server-2' : 'server-1',
        origin: { identity: { ca: kind === 'of another cluster' ? 'other' : own, related: [] } },
      }
      const write = (name: string, text = '') =>
        k3s.write('server-1', `${directory}/${nameOf(at)}/${name}`, text)
      write('manifest.json', `${JSON.stringify(manifest)}\n`)
      for (const name of ['snapshot', 'kubernetes.tar', ...(kind === 'asked' ? [] : ['by-default'])])
        write(name)
    }
    await sh(
      `for each in ${directory}/*Z; do cd $each; sha256sum manifest.json snapshot kubernetes.tar >SHA256SUMS; done`,
    )
  }

  async function remaining(directory: string): Promise<string[]> {
    const listed = await sh(`ls ${directory}`)
    return names.filter((_, at) => listed.includes(nameOf(at)))
  }

  async function leave(directory: string): Promise<PlayResult> {
    const tasks = [
      { import_role: { name: 'kube_cluster', tasks_from: 'ownership' } },
      { include_role: { name: 'kubeadm_backup', tasks_from: 'leave' } },
    ]
    writeFileSync(`${project}/leave.yaml`, stringify([{ hosts: 'server-1', become: true, tasks }]))
    return play(inventory({ ...kubeadm, kubeadm_backup_host_dir: directory }), `${project}/leave.yaml`)
  }

  beforeAll(() => lab.fresh('server-1'))

  it('a removed server takes only its own default backups with it', async () => {
    await plant('/srv/own')
    expect(failures(await leave('/srv/own'))).toBe('')
    expect(await remaining('/srv/own')).toEqual(names.slice(1))
  })

  it('a removed server deletes nothing on another mount, also through a link', async () => {
    await plant('/srv/export')
    await sh('mkdir /mnt/shared; mount --bind /srv/export /mnt/shared; ln -s /mnt/shared /srv/link')
    expect(failures(await leave('/srv/link'))).toBe('')
    expect(await remaining('/srv/export')).toEqual(names)
  })

  it('a reset lists what it deletes, and first fetches the newest', async () => {
    await plant('/var/backups/kubeadm')
    const losses = await lossesOf('reset', kubeadm)
    await succeed('reset --confirm tsplay-lab', kubeadm)
    expect(await remaining('/var/backups/kubeadm')).toEqual(names.slice(1))
    expect(names.filter((_, at) => losses?.includes(nameOf(at)))).toEqual(['default'])
    expect(readdirSync(`${project}/tsplay-lab/scheduled-${nameOf(0)}`)).toHaveLength(4)
  })
})
