import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const hosts = ['server-1', 'agent-1']
const backups = join(lab.dir, 'one-server-backups')
const freshHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))
const processes = () =>
  Promise.all(hosts.map((host) => k3s.sh(host, 'systemctl show -P MainPID k3s k3s-agent')))
let inventory: string

const backup = () => join(backups, 'tsplay-lab', readdirSync(join(backups, 'tsplay-lab'))[0]!)
const restore = () => play(inventory, 'restore', '-e', `backup=${backup()} confirm=tsplay-lab`)

beforeAll(async () => {
  rmSync(backups, { recursive: true, force: true })
  await freshHosts()
  const data = readInventory(lab)
  const { children, vars } = data.k3s_cluster
  children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
  children.agent.hosts = { 'agent-1': children.agent.hosts['agent-1']! }
  delete vars.token
  // Each command here must also evaluate a setting that reads facts of the hardware.
  const labels = { memory: "{{ 'big' if ansible_memtotal_mb > 4000 else 'small' }}" }
  Object.assign(vars, { backup_dir: backups, sqlite: 'stop', cluster_node_labels: labels })
  inventory = writeInventory(lab, 'one-server', data)
  // The agent then has a newer token than the backup, and only the emptied file says so.
  for (const playbook of ['cluster', 'backup', 'token'])
    expect(failures(await play(inventory, playbook))).toBe('')
  await k3s.sh('server-1', 'echo >/var/lib/rancher/k3s/server/token')
})
afterAll(freshHosts)

it.each([
  'cluster',
  'backup',
  'stop',
  'reboot',
  'token',
  'certificates -e rotate=true',
  `upgrade -e k3s_version=${lab.releases[1]}`,
])('%s refuses an empty token file, and restarts nothing', async (command) => {
  const before = await processes()
  const [playbook, ...words] = command.split(' ')
  expect(failures(await play(inventory, playbook!, ...words))).toContain('server/token on server-1 is empty')
  expect(await processes()).toEqual(before)
})

it('status names the file, and a restore repairs it', async () => {
  const status = () => play(inventory, 'status', '-e', 'strict=true')
  expect(failures(await status())).toContain('token file of server-1 is empty')
  expect(failures(await restore())).toBe('')
  expect(failures(await status())).toBe('')
})

const otherCommands = [
  'addons',
  'apply',
  'patch',
  'preflight',
  'prepare',
  'snapshots',
  'start',
  'secrets-encryption',
  'reset',
  'scale',
  'remove-node -e node=agent-1',
  'kubeconfig',
]

it.each(['verify', ...(isSlow ? otherCommands : [])])(
  '%s evaluates a setting that reads facts of the hardware',
  async (command) => {
    const [playbook, ...words] = command.split(' ')
    expect(failures(await play(inventory, playbook!, '--check', ...words))).toBe('')
  },
)

describe('scheduled backups', () => {
  const sh = async (script: string) => (await k3s.sh('server-1', script)).text
  const timers = () => sh('systemctl list-timers --no-legend "tsplay*"')
  const schedule = (interval: string) =>
    play(inventory, 'cluster', '-e', `cluster_backup_interval=${interval}`)

  it('run by default, unless they would leave under 20 % of the disk free', async () => {
    const directory = '/var/lib/rancher/k3s/server/tsplay'
    const backUp = () => sh(`systemctl start tsplay-backup 2>/dev/null; ls ${directory} | grep -c scheduled`)
    expect(await timers()).toMatch(/(00|12):00:00 .*tsplay-backup.timer/)
    await sh(`mkdir -p ${directory}; mount -t tmpfs -o size=10M backups ${directory}`)
    expect(await backUp()).toBe('1\n')
    await sh(`fallocate -l 8M ${directory}/other`)
    expect(await backUp()).toBe('1\n')
    expect(failures(await play(inventory, 'status', '-e', 'strict=true'))).toContain('the disk is too full')
    await sh(`umount ${directory}`)
  })

  it('can be turned off, and only a given schedule needs a program for SQLite', async () => {
    expect([failures(await schedule('off')), await timers()]).toEqual(['', ''])
    await sh('chmod a-x /usr/bin/python3')
    expect([failures(await play(inventory, 'cluster')), await timers()]).toEqual(['', ''])
    expect((await play(inventory, 'status')).output).toContain('no backups are scheduled')
    expect(failures(await schedule('7d'))).toContain('Install the package sqlite3')
    await sh('chmod a+x /usr/bin/python3')
  })

  it('restart nothing, and a reset removes their timer', async () => {
    const before = await processes()
    expect(failures(await schedule('7d'))).toBe('')
    expect(await timers()).toMatch(/^Mon .*tsplay-backup.timer/)
    expect(await processes()).toEqual(before)
    expect(failures(await play(inventory, 'reset', '-e', 'confirm=tsplay-lab'))).toBe('')
    expect(await timers()).toBe('')
  })
})

it('a new cluster gets no client CA with a chain', async () => {
  const dir = mkdtempSync(join(backups, 'pki-'))
  const names = ['server-ca', 'client-ca', 'request-header-ca', 'etcd/server-ca', 'etcd/peer-ca']
  const script = `new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
$new -subj /CN=root -keyout root-ca.key -out root-ca.crt; mkdir etcd
for name; do $new -subj "/CN=$(echo $name | tr / -)" -CA root-ca.crt -CAkey root-ca.key -keyout $name.key -out $name.crt; done
cat root-ca.crt >>etcd/server-ca.crt`
  execFileSync('sh', ['-ec', script, 'sh', ...names], { cwd: dir, stdio: 'pipe' })
  expect(failures(await play(inventory, 'apply', '--yes', '-e', `cluster_ca_dir=${dir}`))).toContain(
    'etcd/server-ca.crt',
  )
  expect((await k3s.sh('server-1', 'test -e /var/lib/rancher/k3s/server')).code).toBe(1)
})
