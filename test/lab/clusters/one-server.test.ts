import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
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

it('a schedule needs a program for SQLite and restarts nothing, and a reset removes its timer', async () => {
  const schedule = () => play(inventory, 'cluster', '-e', 'cluster_backup_interval=7d')
  const timers = async () => (await k3s.sh('server-1', 'systemctl list-timers --no-legend "tsplay*"')).text
  const before = await processes()
  await k3s.sh('server-1', 'chmod a-x /usr/bin/python3')
  expect(failures(await schedule())).toContain('Install the package sqlite3')
  await k3s.sh('server-1', 'chmod a+x /usr/bin/python3')
  expect(failures(await schedule())).toBe('')
  expect(await timers()).toMatch(/^Mon .*tsplay-backup.timer/)
  expect(await processes()).toEqual(before)
  expect(failures(await play(inventory, 'reset', '-e', 'confirm=tsplay-lab'))).toBe('')
  expect(await timers()).toBe('')
})
