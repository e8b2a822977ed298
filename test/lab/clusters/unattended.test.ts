import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startMirror } from '../../support/mirror.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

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

beforeAll(freshHosts)
afterAll(async () => {
  mirror.close()
  rmSync(project, { recursive: true })
  await freshHosts()
})

describe('while the channel server is down', () => {
  const channel = { k3s_version: undefined, k3s_channel: 'stable', k3s_channel_url: `${mirror.url}/channels.json` }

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

it('tsplay backup copies the database of the running stand-in', async () => {
  expect(await succeed(`backup --backup-dir ${project}/backups`)).toContain('Copy the database while k3s runs')
})
