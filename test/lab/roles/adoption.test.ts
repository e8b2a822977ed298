import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import { installerUnit } from '../../unit/roles/adoption/installation.js'
import { k3sHosts, newVersion, oldVersion } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { run } from '../run.js'
import { changes, failures, play, readInventory, writeInventory } from './play.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const hosts = ['server-1', 'agent-1']
const generatedInventory = join(lab.dir, 'adopted.yaml')
const releases = ['-e', `airgap_dir=${join(lab.dir, 'k3s')}`]
const token = 'hush-hush-token'

async function sh(host: string, script: string): Promise<string> {
  const { code, text } = await k3s.sh(host, `set -e\n${script}`)
  expect(code, text).toBe(0)
  return text.trim()
}

/** Installs k3s like its install script: flags in the unit, variables in an environment file, and no config.yaml. */
async function install(
  host: string,
  name: string,
  command: string,
  words: readonly string[],
  environment: string,
) {
  k3s.replaceBinary(host, oldVersion)
  const unit = `[Install]\nWantedBy=multi-user.target\n${installerUnit(command, words, name)}`
  k3s.write(host, `/etc/systemd/system/${name}.service`, unit, 0o644)
  k3s.write(host, `/etc/systemd/system/${name}.service.env`, environment)
  await sh(host, `systemctl daemon-reload; systemctl enable --now ${name} 2>&1`)
}

function minimalInventory(vars: object = {}, servers = ['server-1']): string {
  const { k3s_cluster: cluster } = readInventory(lab)
  const group = (names: readonly string[]) => ({
    hosts: Object.fromEntries(names.map((name) => [name, { ansible_host: k3s.address(name) }])),
  })
  const { k3s_version: _version, airgap_dir: _folder, ...login } = cluster.vars
  return writeInventory(lab, 'minimal', {
    k3s_cluster: {
      children: { server: group(servers), agent: group(['agent-1']) },
      vars: { ...login, ...vars },
    },
  })
}

const units = () =>
  Promise.all(hosts.map((host) => sh(host, 'cat /etc/systemd/system/k3s*.service*  2>/dev/null || :')))
const processes = () => Promise.all(hosts.map((host) => sh(host, 'systemctl show -P MainPID k3s k3s-agent')))
const readClusterIdentity = () =>
  Promise.all([
    k3s.kubectl('server-1', "get nodes -o 'jsonpath={.items[*].metadata.name} {.items[*].metadata.uid}'"),
    k3s.kubectl('server-1', "get secret canary -o 'jsonpath={.data.a}'"),
  ])
let original: string[]

beforeAll(async () => {
  await Promise.all([...hosts, 'server-2'].map((name) => lab.fresh(name)))
  const flags = [
    '--cluster-init',
    '--data-dir',
    '/srv/k3s',
    '--secrets-encryption',
    '--disable',
    'traefik,servicelb',
  ]
  const proxy = "CONTAINERD_HTTPS_PROXY='http://127.0.0.1:3128'\n"
  await install(
    'server-1',
    'k3s',
    'server',
    [...flags, '--flannel-backend=host-gw'],
    `${proxy}K3S_TOKEN='${token}'\n`,
  )
  k3s.write('agent-1', '/etc/rancher/k3s/config.yaml.d/90-own.yaml', 'kubelet-arg+: [fail-cgroupv1=false]\n')
  const words = ['--kubelet-arg', 'max-pods=200', '--node-name', 'worker', '--token', token]
  await install('agent-1', 'k3s-agent', 'agent', words, `K3S_URL='https://${k3s.address('server-1')}:6443'\n`)
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'canary' }, data: { a: btoa('kept') } }
  await sh('server-1', `echo '${JSON.stringify(secret)}' | k3s kubectl apply -f -`)
  original = await readClusterIdentity()
  expect(original).toEqual([expect.stringMatching(/^server-1 worker /), btoa('kept')])
})
afterAll(() => Promise.all([...hosts, 'server-2'].map((name) => lab.fresh(name))))

it('cluster.yaml refuses a minimal inventory, and prints the missing lines', async () => {
  const before = await Promise.all([units(), processes()])
  const refused = await play(minimalInventory(), 'cluster', '--diff')
  expect(failures(refused)).toContain(
    [
      'To keep them, add to the inventory, for the host or its group:',
      '  server_config_yaml:',
      '    data-dir: /srv/k3s',
      '    disable:',
      '      - traefik',
      '      - servicelb',
      '    flannel-backend: host-gw',
      '  extra_service_envs:',
      '    - CONTAINERD_HTTPS_PROXY=http://127.0.0.1:3128',
    ].join('\n'),
  )
  // The node keeps its name without a setting.
  expect(failures(refused)).not.toContain('node-name')
  expect(refused.output).not.toContain(token)
  expect([changes(refused), await Promise.all([units(), processes()])]).toEqual([
    { 'server-1': 0, 'agent-1': 0 },
    before,
  ])
})

it('scale.yaml refuses a server that would deploy a disabled component', async () => {
  const settings = { 'secrets-encryption': true, 'flannel-backend': 'host-gw', disable: ['servicelb'] }
  const refused = await play(
    minimalInventory({ server_config_yaml: settings }, ['server-1', 'server-2']),
    'scale',
    ...releases,
  )
  expect(failures(refused)).toContain('server-2 would deploy traefik, which server-1 disables')
})

it('status.yaml and a no-op upgrade.yaml accept a minimal inventory and restart nothing', async () => {
  const before = await processes()
  expect(failures(await play(minimalInventory(), 'status'))).toBe('')
  expect(failures(await play(minimalInventory({ k3s_version: oldVersion }), 'upgrade'))).toBe('')
  expect(await processes()).toEqual(before)
})

it('upgrade.yaml takes an etcd snapshot and changes only the release', async () => {
  k3s.write('server-1', '/etc/rancher/k3s/config.yaml.d/90-own.yaml', 'kubelet-arg+: [fail-cgroupv1=false]\n')
  const before = await units()
  expect(failures(await play(minimalInventory({ k3s_version: newVersion }), 'upgrade', ...releases))).toBe('')
  expect([await units(), await readClusterIdentity()]).toEqual([before, original])
  expect(await k3s.kubectl('server-1', 'get nodes --no-headers')).toMatch(/v1\.35\.0.*\n.*v1\.35\.0/)
  expect(await sh('server-1', 'ls /srv/k3s/server/db/snapshots; ls /etc/rancher/k3s')).toMatch(
    /^before-v1\.35(?!.*config\.yaml$)/m,
  )
})

it('init --from writes an inventory that lets cluster.yaml adopt the nodes', async () => {
  rmSync(generatedInventory, { force: true })
  const login = [
    '--private-key',
    join(lab.dir, 'id_ed25519'),
    `--ssh-common-args=-o UserKnownHostsFile=${join(lab.dir, 'known_hosts')}`,
  ]
  const before = await processes()
  const init = await run(process.execPath, [
    program,
    'init',
    '--from',
    `debian@${k3s.address('server-1')}`,
    ...login,
    generatedInventory,
  ])
  expect(init.code, init.stdout + init.stderr).toBe(0)
  expect(await processes()).toEqual(before)
  const text = readFileSync(generatedInventory, 'utf8')
  expect(text).not.toContain(token)
  expect(parse(text).k3s_cluster).toMatchObject({
    children: {
      server: { vars: { server_config_yaml: { 'data-dir': '/srv/k3s', disable: ['traefik', 'servicelb'] } } },
      agent: {
        hosts: { worker: { ansible_host: k3s.address('agent-1'), extra_agent_args: '--node-name=worker' } },
      },
    },
    vars: { k3s_version: newVersion, ansible_user: 'debian' },
  })

  const [unit] = await units()
  expect(failures(await play(generatedInventory, 'cluster'))).toBe('')
  expect(await readClusterIdentity()).toEqual(original)
  expect(await sh('server-1', 'cat /etc/rancher/k3s/before-tsplay/*/etc/systemd/system/k3s.service*')).toBe(
    unit,
  )
  expect(await sh('server-1', 'cat /etc/systemd/system/k3s.service.env')).toContain(
    'CONTAINERD_HTTPS_PROXY=http://127.0.0.1:3128',
  )
  expect(changes(await play(generatedInventory, 'cluster'))).toEqual({ 'server-1': 0, worker: 0 })
})

it('cluster.yaml refuses to change the data directory of an adopted server', async () => {
  const refused = await play(minimalInventory(), 'cluster', '--limit', 'server-1')
  expect(failures(refused)).toMatch(
    /with an empty datastore:\n {2}data-dir: \/srv\/k3s → \/var\/lib\/rancher\/k3s/,
  )
})

it('cluster.yaml rejects an unknown k3s setting before any restart', async () => {
  const before = await processes()
  const refused = await play(
    generatedInventory,
    'cluster',
    '-e',
    JSON.stringify({ agent_config_yaml: { 'kublet-arg': ['max-pods=50'] } }),
  )
  expect(failures(refused)).toContain("k3s agent has no setting 'kublet-arg'")
  expect(await processes()).toEqual(before)
})

it('restore.yaml installs the release of the snapshot, even if the saved binary was overwritten', async () => {
  await sh('server-1', `cp /usr/local/bin/k3s-${newVersion} /usr/local/bin/k3s-${oldVersion}`)
  const snapshot = await sh('server-1', 'ls /srv/k3s/server/db/snapshots')
  expect(
    failures(
      await play(
        generatedInventory,
        'restore',
        '-e',
        `snapshot=${snapshot}`,
        '-e',
        `confirm=${parse(readFileSync(generatedInventory, 'utf8')).k3s_cluster.vars.cluster_context}`,
        ...releases,
      ),
    ),
  ).toBe('')
  expect(await sh('server-1', 'k3s --version')).toContain(oldVersion)
  expect(await readClusterIdentity()).toEqual(original)
})

it('facts and status.yaml report the version of a binary that was overwritten in place', async () => {
  await sh(
    'agent-1',
    `cp /usr/local/bin/k3s-${newVersion} /usr/local/bin/k3s; touch /etc/rancher/k3s/.tsplay-loaded`,
  )
  expect((await play(generatedInventory, 'status')).output).toContain(
    `${newVersion} is installed, but not running`,
  )
  const playbook = join(lab.dir, 'installed.yaml')
  const tasks = [{ assert: { that: `facts.k3s.installed === '${newVersion}'` } }]
  writeFileSync(playbook, JSON.stringify([{ hosts: 'worker', become: true, tasks }]))
  expect(failures(await play(generatedInventory, playbook))).toBe('')
})

it('discard_settings allows existing settings to be dropped', async () => {
  await install('agent-1', 'k3s-agent', 'agent', ['--node-name', 'worker', '--snapshotter', 'native'], '')
  const accepted = await play(
    generatedInventory,
    'cluster',
    '--limit',
    'worker',
    '-e',
    'discard_settings=true',
    '--check',
  )
  expect(failures(accepted)).not.toContain('tsplay did not configure')
  expect(accepted.output).toContain('snapshotter: native → (not set)')
})

it('reset.yaml wipes a custom data directory and lists the data that it keeps', async () => {
  await sh(
    'server-1',
    'mkdir -p /var/lib/rancher/k3s/server/db; touch /var/lib/rancher/k3s/server/db/state.db',
  )
  k3s.write('server-1', '/etc/rancher/k3s/config.yaml.d/91-own.yaml', 'etcd-snapshot-dir: /srv/snapshots\n')
  const reset = await play(minimalInventory(), 'reset', '-e', 'confirm=tsplay-lab')
  expect(failures(reset)).toBe('')
  expect(reset.output).toContain('not deleted: the snapshots in /srv/snapshots on server-1')
  expect((await k3s.sh('server-1', 'ls /srv/k3s/server')).code).not.toBe(0)
})
