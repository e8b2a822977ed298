import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readStored, unpackStored } from '../../support/stored.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

// Backups and files of earlier releases, on one server. The tests build on each other.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const project = mkdtempSync(join(lab.dir, 'stored-'))
const withEtcd = { server_config_yaml: 'cluster-init: true', api_endpoint: '127.0.0.1' }

async function succeed(line: string, settings: object = {}): Promise<void> {
  const data = readInventory(lab)
  const { children, vars } = data.k3s_cluster
  children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
  children.agent.hosts = {}
  Object.assign(vars, settings)
  const [name, ...words] = line.split(' ')
  expect(failures(await play(writeInventory(lab, 'stored', data), `tsplay ${name}`, ...words))).toBe('')
}

const namespaces = () => k3s.kubectl('server-1', 'get namespaces -o name')

beforeAll(() => lab.fresh('server-1'))
afterAll(async () => {
  rmSync(project, { recursive: true })
  await lab.fresh('server-1')
})

it('a backup of 0.1.0 restores on an empty host', async () => {
  await succeed(`restore ${unpackStored('k3s-backup.tar.gz', project)} --confirm tsplay-lab`, withEtcd)
  expect(await namespaces()).toContain('stored')
})

it('a server with the files and the record of 0.1.0 does not restart', async () => {
  const { binary, files } = JSON.parse(readStored('k3s-hosts.json'))
  for (const [path, text] of Object.entries<string>(files)) k3s.write('server-1', path, text)
  // The record covers the size, the time and the inode of the binary.
  const stat = `[ "$2" != '%s %Y %i' ] || exec echo ${binary}\nexec /usr/bin/stat "$@"\n`
  k3s.write('server-1', '/usr/local/bin/stat', `#!/bin/sh\n${stat}`, 0o755)
  const pid = () => k3s.sh('server-1', 'systemctl show -P MainPID k3s')
  const before = await pid()
  await succeed('apply --yes', withEtcd)
  expect(await pid()).toEqual(before)
})

it('a scheduled backup of SQLite of 0.7.0 restores', async () => {
  await lab.fresh('server-1')
  await succeed('apply --yes')
  const { root } = lab.hosts.find(({ name }) => name === 'server-1')!
  const directory = join(root, 'var/lib/rancher/k3s/server/tsplay')
  mkdirSync(directory, { recursive: true })
  unpackStored('sqlite-scheduled.tar.gz', directory)
  await succeed('restore --snapshot scheduled-1799125465-v1.33.10+k3s1 --confirm tsplay-lab')
  expect(await namespaces()).toContain('scheduled')
})
