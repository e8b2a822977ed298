import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, type PlayResult, play, readInventory, writeInventory } from '../roles/play.js'

// Two clusters with the default name and the same inventory name for their servers. The host of `test` is hardened.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const hosts = { prod: 'server-1', test: 'server-2' } as const
type Name = keyof typeof hosts
const folder = join(lab.dir, 'two-clusters')
const kubeconfig = join(folder, 'kubeconfig')
const backups = join(folder, 'backups/k3s-ansible')
const sh = async (name: Name, script: string) => (await k3s.sh(hosts[name], script)).text

function run(name: Name, playbook: string, vars: object = {}): Promise<PlayResult> {
  const inventory = readInventory(lab)
  const { children, vars: shared } = inventory.k3s_cluster
  children.server.hosts = { main: children.server.hosts[hosts[name]]! }
  children.agent.hosts = {}
  delete shared.cluster_context
  shared.server_config_yaml = { 'cluster-init': true }
  return play(writeInventory(lab, `two-${name}`, inventory), playbook, '-e', JSON.stringify(vars))
}

async function succeed(name: Name, playbook: string, vars: object = {}): Promise<PlayResult> {
  const result = await run(name, playbook, vars)
  expect(failures(result)).toBe('')
  return result
}

const ownFile = `kind: Config
clusters:
  - name: office
    cluster:
      server: https://127.0.0.1:16443
users:
  - name: office # my tunnel
    user: { token: only-copy }
`
const freshHosts = () => Promise.all(Object.values(hosts).map((host) => lab.fresh(host)))

beforeAll(async () => {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  await freshHosts()
  await lab.exec(hosts.prod, `mkdir .kube && printf '%s' '${ownFile}' >.kube/config`)
  await sh(
    'prod',
    'mkdir -p /etc/rancher/k3s/files && touch /etc/rancher/k3s/files/mine /usr/local/bin/k3s-vpn',
  )
  await sh(
    'test',
    `for path in /tmp /var/tmp /dev/shm /home; do mount --bind $path $path && mount -o remount,bind,noexec $path; done`,
  )
})
afterAll(freshHosts)

it("cluster.yaml keeps the login user's kubeconfig, and needs no executable directory", async () => {
  const [prod] = await Promise.all([succeed('prod', 'cluster'), succeed('test', 'cluster')])
  expect(await sh('prod', 'cat ~debian/.kube/config')).toBe(ownFile)
  expect(prod.output).toContain('kubectl --kubeconfig ~/.kube/tsplay-k3s.yaml')
  const nodes = (name: Name, file: string) =>
    lab.exec(hosts[name], `KUBECONFIG=~/.kube/${file} kubectl get nodes`)
  expect((await nodes('prod', 'tsplay-k3s.yaml')).stdout).toContain('Ready')
  expect((await nodes('test', 'config')).stdout).toContain('Ready')
  expect(await sh('prod', 'ls /etc/rancher/k3s/files')).toBe('mine\n')
})

it('backup.yaml deletes only backups of its own cluster, and restore.yaml refuses those of the other', async () => {
  const backup = (name: Name) => succeed(name, 'backup', { backup_dir: join(folder, 'backups'), keep: 1 })
  await backup('prod')
  const [ofProd] = readdirSync(backups)
  await backup('test')
  expect(readdirSync(backups)).toEqual([ofProd, expect.any(String)])
  const [, ofTest] = readdirSync(backups)
  const refused = await run('test', 'restore', { backup: join(backups, ofProd!), confirm: 'k3s-ansible' })
  expect(failures(refused)).toContain('the backup is of another cluster')

  // The manifests of earlier releases have no origin.
  const manifest = join(backups, ofProd!, 'manifest.json')
  writeFileSync(
    manifest,
    JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), origin: undefined }),
  )
  await backup('prod')
  expect(readdirSync(backups)).toEqual([ofTest, expect.any(String)])
})

const written = () => parse(readFileSync(kubeconfig, 'utf8'))
const servers = () =>
  written().clusters.map(({ cluster }: { cluster: { server: string } }) => new URL(cluster.server).hostname)

it('kubeconfig.yaml keeps the entries of the other cluster, and refuses a file that is no kubeconfig', async () => {
  writeFileSync(kubeconfig, 'foo: bar\n')
  expect(failures(await run('prod', 'kubeconfig', { kubeconfig }))).toMatch(/is not a kubeconfig.*other keys/)
  expect(readFileSync(kubeconfig, 'utf8')).toBe('foo: bar\n')

  writeFileSync(kubeconfig, ownFile)
  await succeed('prod', 'kubeconfig', { kubeconfig })
  const { output } = await succeed('test', 'kubeconfig', { kubeconfig })
  expect(servers()).toEqual(['127.0.0.1', k3s.address(hosts.prod), k3s.address(hosts.test)])
  expect(written()['current-context']).toBe('k3s-ansible')
  expect(output).toContain(`the context of this cluster is ${written().contexts[1].name}`)
  expect(output).not.toMatch(/only-copy|LS0tLS1CRUdJT/)
  expect(readFileSync(kubeconfig, 'utf8')).toContain('# my tunnel')
})

it("upgrade.yaml warns about a root-owned ~/.kube, and keeps the other cluster's token and the user's programs", async () => {
  await sh('test', 'chown -R root: ~debian/.kube')
  const release = lab.releases[1]!
  const vars = {
    k3s_version: release,
    airgap_dir: join(lab.dir, 'k3s', release),
    k3s_upgrade_fetch: join(folder, 'saved'),
  }
  await succeed('prod', 'upgrade', vars)
  const { output } = await succeed('test', 'upgrade', vars)
  expect(output).toContain('the user cannot write to /home/debian/.kube')
  const files = readdirSync(vars.k3s_upgrade_fetch, { recursive: true, encoding: 'utf8' })
  expect(files.filter((path) => path.includes('/token-'))).toHaveLength(2)
  expect(await sh('prod', 'ls /usr/local/bin')).toContain('k3s-vpn')
})

it('reset.yaml removes k3s from a host whose home is read-only', async () => {
  await sh('test', 'chown -R debian: ~debian/.kube && mount -o remount,bind,ro,noexec /home')
  const { output } = await succeed('test', 'reset', { confirm: 'k3s-ansible' })
  expect(output).toContain('the login user keeps a copy of the kubeconfig')
  expect(await sh('test', 'systemctl is-active k3s; ls /usr/local/bin')).toBe('inactive\n')
})

it("reset.yaml leaves the user's kubeconfig, and the rebuilt cluster keeps its context and the former backups", async () => {
  await succeed('prod', 'reset', { confirm: 'k3s-ansible' })
  expect(await sh('prod', 'ls -A ~debian/.kube; cat ~debian/.kube/config')).toBe(`config\n${ownFile}`)

  const before = written()
  await sh(
    'prod',
    `echo 'AuthorizedKeysFile /home/%u/.ssh/authorized_keys' >/etc/ssh/sshd_config.d/00-keys.conf && systemctl reload ssh
    sed -i 's|:/home/debian:|:/home/missing:|' /etc/passwd`,
  )
  const rebuilt = await succeed('prod', 'cluster', { kubeconfig })
  expect(rebuilt.output).toContain('the user cannot write to /home/missing')
  const ca = /certificate-authority-data: (.*)/.exec(await sh('prod', 'cat /etc/rancher/k3s/k3s.yaml'))![1]
  expect(written().contexts).toEqual(before.contexts)
  expect(written().clusters[1].cluster['certificate-authority-data']).toBe(ca)
  await succeed('prod', 'backup', { backup_dir: join(folder, 'backups'), keep: 1 })
  expect(readdirSync(backups)).toHaveLength(3)
})

it('restore.yaml puts a backup into the rebuilt cluster, which then owns the backups with both CAs', async () => {
  const [ofTest, former] = readdirSync(backups)
  const before = written()
  await succeed('prod', 'restore', { backup: join(backups, former!), confirm: 'k3s-ansible', kubeconfig })
  expect(written().contexts).toEqual(before.contexts)
  expect(written().clusters[1]).not.toEqual(before.clusters[1])
  await succeed('prod', 'backup', { backup_dir: join(folder, 'backups'), keep: 1 })
  expect(readdirSync(backups)).toEqual([ofTest, expect.any(String)])
})
