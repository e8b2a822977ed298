import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startMirror } from '../../support/mirror.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab, stateOf } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, root, writeInventory } from '../roles/play.js'

// One server with SQLite, and an agent. The tests build on each other.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const freshHosts = () => Promise.all(['server-1', 'agent-1'].map((name) => lab.fresh(name)))
const project = mkdtempSync(join(lab.dir, 'unattended-'))
const mirror = await startMirror(project)
const release = readInventory(lab).k3s_cluster.vars.k3s_version

function run(line: string, settings: object = {}) {
  const data = readInventory(lab)
  for (const [name, group] of Object.entries(data.k3s_cluster.children))
    group.hosts = { [`${name}-1`]: group.hosts[`${name}-1`]! }
  Object.assign(data.k3s_cluster.vars, settings)
  const [name, ...words] = line.split(' ')
  return play(writeInventory(lab, 'unattended', data), `tsplay ${name}`, ...words)
}

async function succeed(line: string, settings: object = {}): Promise<string> {
  const result = await run(line, settings)
  expect(failures(result)).toBe('')
  return result.output
}

const limitFile = '/proc/sys/fs/inotify/max_user_instances'
const limitOf = async (host: string) =>
  (await k3s.sh(host, `cat ${limitFile}; grep -rh 'inotify.* = ' /etc/sysctl.d`)).text

beforeAll(async () => {
  await freshHosts()
  // The hosts share the kernel's limit, so each gets a file in its place.
  for (const [host, limit] of [
    ['server-1', 128],
    ['agent-1', 20_000],
  ] as const)
    expect((await k3s.sh(host, `echo ${limit} >/run/limit; mount --bind /run/limit ${limitFile}`)).code).toBe(
      0,
    )
})
afterAll(async () => {
  mirror.close()
  rmSync(project, { recursive: true })
  await freshHosts()
})

it.each([
  ['has snapshots', 'lost', /1 snapshot of another cluster.*restore.*discard_snapshots/s],
  ['cannot be listed', 'missing', /would prune any snapshots.*discard_snapshots/s],
])('no cluster is created if its folder in S3 %s', async (_, bucket, message) => {
  const object = '<Contents><Key>etcd-snapshot-old-1790000000</Key></Contents>'
  writeFileSync(`${project}/lost`, `<ListBucketResult>${object}</ListBucketResult>`)
  const s3 = {
    endpoint: new URL(mirror.url).host,
    insecure: true,
    bucket,
    'access-key': 'k',
    'secret-key': 's',
  }
  const settings = {
    token: 'token-of-the-inventory',
    server_config_yaml: {
      'cluster-init': true,
      'etcd-s3': true,
      ...Object.fromEntries(Object.entries(s3).map(([key, value]) => [`etcd-s3-${key}`, value])),
    },
  }
  const { code, output } = await run('apply --yes --output plain', settings)
  expect([code, output]).toEqual([2, expect.stringMatching(message)])
  expect((await k3s.sh('server-1', 'test -e /usr/local/bin/k3s')).code).toBe(1)
  await succeed('plan --discard-snapshots', settings)
})

describe('while the channel server is down', () => {
  const channel = {
    k3s_version: undefined,
    k3s_channel: 'stable',
    k3s_channel_url: `${mirror.url}/channels.json`,
  }

  it('no cluster is created', async () => {
    expect(failures(await run('apply --yes', channel))).toContain('404')
    expect((await k3s.sh('server-1', 'test -e /usr/local/bin/k3s')).code).toBe(1)
  })

  it('a new agent gets the running version, and an upgrade fails', async () => {
    writeFileSync(`${project}/channels.json`, JSON.stringify({ data: [{ id: 'stable', latest: release }] }))
    await succeed('cluster --yes --limit server', channel)
    rmSync(`${project}/channels.json`)
    expect(await succeed('apply --yes', channel)).toContain('cannot be looked up')
    expect(await k3s.kubectl('server-1', 'get node agent-1')).toContain(release)
    expect(failures(await run('upgrade --yes', channel))).toContain('404')
  })
})

it('only an upgrade follows the channel stable to a new minor version', async () => {
  const next = String(release).replace(/\.(\d+)\./, (_, minor) => `.${Number(minor) + 1}.`)
  writeFileSync(`${project}/channels.json`, JSON.stringify({ data: [{ id: 'stable', latest: next }] }))
  const channel = {
    k3s_version: undefined,
    k3s_channel: 'stable',
    k3s_channel_url: `${mirror.url}/channels.json`,
  }
  expect(await succeed('plan --fail-on-change', channel)).toContain(`has moved to ${next}`)
  expect((await run('upgrade --check', channel)).output).toMatch(
    new RegExp(`(?<!moved to )${next.split('+')[0]}`),
  )
})

it('a run that skips a chart changes the nodes, and then fails', async () => {
  writeFileSync(
    `${project}/index.yaml`,
    'apiVersion: v1\nentries: { web: [{ version: 1.0.0, urls: [web.tgz] }] }\n',
  )
  const repository = await startMirror(project, `${stateOf(lab.dir).subnet}.1`)
  onTestFinished(repository.close)
  const cluster_charts = [{ name: 'web', repo: repository.url, version: '9.9.9' }]
  const result = await run('apply --yes', {
    cluster_charts,
    agent_config_yaml: { 'kubelet-arg': ['max-pods=99'] },
  })
  expect([result.code, failures(result)]).toEqual([2, expect.stringContaining('web cannot be installed')])
  await succeed('plan --fail-on-change', { agent_config_yaml: { 'kubelet-arg': ['max-pods=99'] } })
  await succeed('apply --yes')
})

it('tsplay backup copies the database of the running stand-in', async () => {
  expect(await succeed(`backup --backup-dir ${project}/backups`)).toContain(
    'Copy the database while k3s runs',
  )
})

it('tsplay backup deletes backups only with a number, and lists them', async () => {
  const folder = `${project}/backups/tsplay-lab`
  const names = () => readdirSync(folder).filter((name) => !name.startsWith('.'))
  const [first] = names()
  for (let day = 1; day < 10; day++)
    cpSync(`${folder}/${first}`, `${folder}/2020-01-0${day}T030000Z`, { recursive: true })
  await succeed(`backup --backup-dir ${project}/backups`)
  expect(names()).toHaveLength(11)
  expect(await succeed(`backup --backup-dir ${project}/backups --keep-backups 1`)).toContain(
    `deleted: ${folder}/${first}`,
  )
  expect(names()).toHaveLength(1)
})

it('only a new node with a low limit gets more inotify instances', async () => {
  expect([await limitOf('server-1'), await limitOf('agent-1')]).toEqual([
    '8192\nfs.inotify.max_user_instances = 8192\n',
    '20000\n',
  ])
  await k3s.sh('agent-1', 'echo 128 >/run/limit')
  const output = await succeed('plan --fail-on-change')
  expect(output).not.toContain('the first on')
})

it('the plan warns of a certificate and a CA that expire soon, despite a damaged file', async () => {
  const pem = execFileSync(
    'openssl',
    'req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=a -days 9'.split(' '),
    { encoding: 'utf8', stdio: 'pipe' },
  )
  const data = '/var/lib/rancher/k3s'
  k3s.write('agent-1', `${data}/agent/short.crt`, pem)
  k3s.write('agent-1', `${data}/agent/damaged.crt`, pem.replace(/\n.*/, ''))
  k3s.write('server-1', `${data}/server/tls/short-ca.crt`, pem)
  const output = await succeed('plan --fail-on-change')
  expect(output).toMatch(
    /"Warnings".*certificates on agent-1 expire soon.*rotate.*CAs on server-1 expire soon/,
  )
  await k3s.sh('agent-1', `rm ${data}/agent/short.crt ${data}/agent/damaged.crt`)
})

it('a kubeconfig keeps the address of --server', async () => {
  const file = `${project}/kubeconfig`
  await succeed(`kubeconfig --kubeconfig ${file} --server https://127.0.0.1:16443`)
  await succeed(`kubeconfig --kubeconfig ${file}`)
  expect(readFileSync(file, 'utf8')).toMatch(
    /server: "?https:\/\/127.0.0.1:16443"?\s+tls-server-name: kubernetes/,
  )
})

it.each([
  ['is missing', 'missing-1790000000', {}, 'bucket'],
  ['is damaged', 'damaged-1790000000', {}, 'unusable-backup'],
  ['is in a dead bucket', 'latest', { endpoint: '127.0.0.1:1' }, 'bucket'],
])('a restore stops no node if its snapshot in S3 %s', async (_, name, settings, code) => {
  mirror.damaged.add('b/damaged-1790000000')
  const keys = { 'access-key': 'k', 'secret-key': 's' }
  const snapshot_s3 = {
    endpoint: new URL(mirror.url).host,
    insecure: true,
    bucket: 'b',
    ...keys,
    ...settings,
  }
  const processes = () =>
    Promise.all(
      ['server-1', 'agent-1'].map((host) => k3s.sh(host, 'systemctl show -P MainPID k3s k3s-agent')),
    )
  const before = await processes()
  const { output } = await run(`restore --snapshot ${name} --confirm tsplay-lab --output jsonl`, {
    snapshot_s3,
  })
  expect(output).toMatch(new RegExp(`"problems":\\[{[^\\]]*"code":"${code}"`))
  expect(await processes()).toEqual(before)
  expect((await k3s.sh('server-1', 'find /var/lib/rancher -path "*/tsplay-restore/*" -type f')).text).toBe('')
})

describe('cluster_backup_command', () => {
  const key = `hunter2 '$(id)' "x"`
  const settings = {
    cluster_backup_interval: '7d',
    cluster_backup_retention: 0,
    cluster_backup_command:
      'echo "$KEY"\n[ ! -e /run/slow ] || sleep 600\ncp -r "$1" -t /srv/store\nprintf %s "$KEY" >~/key',
    cluster_backup_credentials: { KEY: key },
    cluster_backup_command_timeout: 5,
  }
  const sh = async (script: string) => (await k3s.sh('server-1', script)).text
  const backUp = () =>
    sh('systemctl start tsplay-backup; ls /var/lib/rancher/k3s/server/tsplay | grep -c scheduled')

  it('is refused with etcd', async () => {
    const refused = await run('plan', { ...settings, server_config_yaml: { 'cluster-init': true } })
    expect(failures(refused)).toContain('etcd-s3')
  })

  it('keeps its credentials from the output, the journal and other users', async () => {
    await k3s.kubectl('server-1', 'label node agent-1 saved=before-the-loss')
    expect(await succeed('apply --yes --diff -vvv', settings)).not.toContain('hunter2')
    expect(await backUp()).toBe('1\n')
    expect(await sh('journalctl -u tsplay-backup; systemctl show tsplay-backup')).not.toContain('hunter2')
    expect((await lab.exec('server-1', 'grep -rsl hunter2 /etc')).stdout).toBe('')
  })

  it('keeps the backup after a failure or its time limit, and the status reports both', async () => {
    expect(await succeed('status', settings)).toContain('cluster_backup_command ended with exit code 1')
    await sh('touch /run/slow')
    expect(await backUp()).toBe('2\n')
    expect(await run('status --strict', settings)).toMatchObject({
      code: 2,
      output: expect.stringContaining('took more than 5 s'),
    })
    await sh('rm /run/slow; mkdir /srv/store')
    expect([await backUp(), await sh('cat /root/key')]).toEqual(['3\n', key])
    await succeed('status --strict', settings)
  })

  it('leaves no credentials once it is removed', async () => {
    await succeed('apply --yes', { cluster_backup_interval: '7d' })
    expect(await sh('grep -rl hunter2 /etc /srv/store')).toBe('')
  })

  it('gives a copy that restores the cluster on new machines', async () => {
    cpSync(`${lab.hosts.find(({ name }) => name === 'server-1')!.root}/srv/store`, `${project}/store`, {
      recursive: true,
    })
    await freshHosts()
    await succeed('cluster --yes')
    const output = await succeed(
      `restore ${project}/store/${readdirSync(`${project}/store`)[0]} --confirm tsplay-lab`,
    )
    expect(output).not.toContain('no settings to compare')
    expect(await k3s.kubectl('server-1', 'get nodes -l saved=before-the-loss')).toMatch(/agent-1 +Ready/)
  })
})

it("kubeadm's timer runs the command without its lock, on a backup without the credentials", async () => {
  const home = '/etc/kubernetes/tsplay/backup'
  const shipped = (role: string, name: string) => readFileSync(`${root}/roles/${role}/files/${name}`, 'utf8')
  const files = {
    'save.sh': shipped('kubeadm_backup', 'save.sh'),
    'scheduled.sh': shipped('kubeadm_backup', 'scheduled.sh'),
    'copy/run-command.sh': shipped('kube_backup', 'run-command.sh'),
    'copy/command': 'flock -n /run/tsplay-kubeadm/lock cp -r "$1" /srv/copy',
    'copy/credentials': 'export KEY=hunter2',
    'copy/timeout': '60',
    'manifest-head': '',
    kubectl: 'echo data >/srv/tsplay-snapshot',
    '../state': 'etcd_dir /srv\n',
    '../../manifests/etcd.yaml': '',
    '../../manifests/kube-apiserver.yaml': '',
    '../../pki/ca.crt': '',
  }
  for (const [name, text] of Object.entries(files)) k3s.write('agent-1', `${home}/${name}`, text)
  const script = `sh ${home}/scheduled.sh /srv/backups 0 node sh ${home}/kubectl && cd /srv/copy && sha256sum --quiet -c SHA256SUMS && ! grep -r hunter2`
  expect(await k3s.sh('agent-1', script)).toEqual({ code: 0, text: '' })
})

it("kubeadm's default backups delete only each other", async () => {
  const home = '/etc/kubernetes/tsplay/backup'
  const backUp = `sleep 1; BY_DEFAULT=yes sh ${home}/scheduled.sh /srv/small 1 node sh ${home}/kubectl`
  const script = `set -e; rm -r ${home}/copy; mkdir /srv/small; mount -t tmpfs -o size=10M backups /srv/small
cp -r /srv/backups/* /srv/small; ${backUp}; ${backUp}; cd /srv/small; ls | wc -l; ls */by-default | wc -l; ls -d $(ls ../backups) | wc -l`
  expect(await k3s.sh('agent-1', script)).toEqual({ code: 0, text: '2\n1\n1\n' })
})
