import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { leftovers } from '../../real/k3s/leftovers.js'
import { isSlow } from '../../slow.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changes, failures, play, readInventory, root, writeInventory } from './play.js'

const hosts = ['server-1', 'agent-1', 'agent-2']

describe.each(isSlow ? ['68c8ba1', '21e45395'] : ['21e45395'])('copies of the playbooks of %s', (commit) => {
  const lab = openLab(ourLabDir())
  const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
  const nodes = () => sh('server-1', "k3s kubectl get nodes --no-headers | awk '{ print $1, $2 }' | xargs")
  const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))
  const backups = join(lab.dir, `backups-${commit}`)
  let inventory: string

  async function run(playbook: string, ...variables: string[]) {
    const path = join(root, `test/recorded/playbooks/${commit}/${playbook}.yaml`)
    const played = await play(inventory, path, ...variables.flatMap((variable) => ['-e', variable]))
    expect(failures(played)).toBe('')
    return played
  }

  beforeAll(async () => {
    await resetHosts()
    const data = readInventory(lab)
    const { server } = data.k3s_cluster.children
    server.hosts = { 'server-1': server.hosts['server-1']! }
    inventory = writeInventory(lab, `earlier-${commit}`, data)
  })
  afterAll(resetHosts)

  it('create a cluster on which the current cluster.yaml reports no changes', async () => {
    await run('cluster')
    expect(Object.values(changes(await play(inventory, 'cluster')))).toEqual([0, 0, 0])
  })

  it('back up and restore', async () => {
    await run('backup', 'sqlite=stop', `backup_dir=${backups}`)
    await sh('server-1', 'k3s kubectl create namespace later')
    const folder = join(backups, readdirSync(backups).at(-1)!)
    await run('restore', `backup=${join(folder, readdirSync(folder).sort().at(-1)!)}`, 'confirm=tsplay-lab')
    expect(await sh('server-1', 'k3s kubectl get namespaces')).toMatch(/^(?!.*later).*default/s)
  })

  it('remove a node, and scale up and down', async () => {
    await run('remove-node', 'node=agent-1')
    expect([await nodes(), await sh('agent-1', leftovers)]).toEqual(['agent-2 Ready server-1 Ready', ''])
    await run('scale')
    expect(await nodes()).toBe('agent-1 Ready agent-2 Ready server-1 Ready')
    await run('scale', 'pool=agent', 'replicas=1')
    expect([await nodes(), await sh('agent-2', leftovers)]).toEqual(['agent-1 Ready server-1 Ready', ''])
    await run('scale')
  })

  it('rotate the certificates', async () => {
    const sum = () => sh('server-1', 'sha256sum /var/lib/rancher/k3s/server/tls/client-admin.crt')
    const before = await sum()
    await run('certificates', 'rotate=true')
    expect(await sum()).not.toBe(before)
  })

  it('rotate the token', async () => {
    const token = () => sh('server-1', 'cat /var/lib/rancher/k3s/server/token')
    const before = await token()
    await run('token')
    expect(await token()).not.toBe(before)
    expect(await nodes()).toBe('agent-1 Ready agent-2 Ready server-1 Ready')
  })

  it('upgrade and reset', async () => {
    await run('upgrade', 'k3s_version=v1.34.2+k3s1')
    expect(await sh('agent-2', 'k3s --version')).toContain('v1.34.2')
    await run('reset', 'confirm=yes')
    for (const host of hosts) expect(await sh(host, leftovers)).toBe('')
  })
})
