import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { changedTasks, failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'

const servers = ['server-1', 'server-2', 'server-3']
/** Earlier releases cannot enable encryption on an existing cluster. */
const version = 'v1.35.1+k3s1'
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const resetHosts = () => Promise.all(servers.map((name) => lab.fresh(name)))

function run(settings: object, playbook: string, ...args: string[]) {
  const inventory = readInventory(lab)
  inventory.k3s_cluster.children.agent.hosts = {}
  Object.assign(inventory.k3s_cluster.vars, {
    k3s_version: version,
    airgap_dir: join(lab.dir, 'k3s', version),
    server_config_yaml: { 'kubelet-arg': ['fail-cgroupv1=false'], ...settings },
  })
  return play(writeInventory(lab, 'encryption', inventory), playbook, ...args)
}

beforeAll(resetHosts)
afterAll(resetHosts)

it('enables encryption on a cluster that was created without it', async () => {
  const encrypted = { 'secrets-encryption': true }
  const enable = ['secrets-encryption', '-e', 'enable=true'] as const
  expect(failures(await run({ 'secrets-encryption': false }, 'cluster'))).toBe('')
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'old' }, data: { a: btoa('kept') } }
  await k3s.sh('server-1', `echo '${JSON.stringify(secret)}' | k3s kubectl apply -f -`)
  expect(failures(await run({}, ...enable))).toContain('add secrets-encryption: true')
  expect(failures(await run(encrypted, 'cluster'))).toContain('secrets-encryption.yaml -e enable=true')
  expect(failures(await run(encrypted, ...enable))).toBe('')
  for (const server of servers) {
    // k3s has no status for a moment after its start.
    await expect
      .poll(async () => (await k3s.sh(server, 'k3s secrets-encrypt status')).text)
      .toMatch(/Enabled.*All hashes match/s)
    expect(await k3s.kubectl(server, 'get secret old -o jsonpath={.data.a}')).toContain(btoa('kept'))
  }
  const again = await run(encrypted, 'cluster')
  expect([failures(again), changedTasks(again)]).toEqual(['', []])
})
