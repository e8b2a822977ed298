import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { BatchedQuery, Query } from '../../../runner/modules/kit/batched-query.js'
import { localController, runModule } from '../../support/cases.js'
import { apiReaders, apiWriters, validArguments } from '../../support/hostile.js'
import { findModule, modules } from '../../support/library.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'

/** A module must not treat a path as absent when access is denied or the connection is lost. */
const name = 'agent-2'
const inaccessibleDir = '/srv/unseen/shut'
const folder = mkdtempSync(join(tmpdir(), 'tsplay-unseen-'))

let lab: Lab
let root: LabModuleHost
let user: LabModuleHost
let web: Server
const sh = async (command: string) => (await root.query({ body: command })).stdout.toString()

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh(name)
  await lab.install(name, 'curl')
  root = await connectLabHost(lab, name)
  user = await connectLabHost(lab, name, false)
  for (const name of ['sync', 'reset']) mkdirSync(join(folder, name))
  for (const file of ['text', 'run.sh', 'one']) writeFileSync(join(folder, file), '#!/bin/sh\n')
  execFileSync('tar', ['-cf', 'x.tar', 'text'], { cwd: folder })
  web = createServer((_request, response) => response.end('text')).listen(0, '0.0.0.0')
  await once(web, 'listening')
  await sh(`mkdir -p ${inaccessibleDir} && chmod 700 ${inaccessibleDir}`)
})
afterAll(async () => {
  web.close()
  await sh(`rm -rf /srv/unseen`)
  for (const host of [root, user]) await host?.close()
  rmSync(folder, { recursive: true, force: true })
})

const failure = (module: string, args: object, host: LabModuleHost): Promise<Error> =>
  runModule(findModule(module)!, args, { host, controller: localController(folder) } as never, false).then(
    ({ change }) => expect.fail(`${module} ${change ? `foretold ${change.summary}` : 'found nothing to do'}`),
    (error: Error) => error,
  )

const f = `${inaccessibleDir}/f`
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ'
const mounted = { path: '/mnt/a', src: 'a', fstype: 'tmpfs', state: 'present' }
const apt = '/etc/apt/sources.list.d'
const k3sService = validArguments().find(({ module }) => module.name === 'k3s_service_state')!.args

/** Tasks for a user who cannot access `inaccessibleDir`, or `place` if the module uses a fixed path. */
const inaccessibleCases: readonly (readonly [module: string, args: object, place?: string])[] = [
  ['copy', { src: 'text', dest: f }],
  ['copy', { src: f, dest: '/tmp/unseen', remote_src: true }],
  ['template', { src: 'text', dest: f }],
  ['k3s_file_state', { src: 'text', dest: f }],
  ['lineinfile', { path: f, line: 'a', create: true }],
  ['blockinfile', { path: f, block: 'a', create: true }],
  ['replace', { path: f, regexp: 'a', replace: 'b' }],
  ['ini_file', { path: f, section: 'a', option: 'b', value: 'c' }],
  ['assemble', { src: '/srv', dest: f }],
  ['assemble', { src: `${inaccessibleDir}/pieces`, dest: '/tmp/unseen' }],
  ['get_url', { url: 'http://127.0.0.1:1/', dest: f }],
  ['uri', { url: '$SITE', dest: f }],
  ['synchronize', { src: 'sync', dest: `${inaccessibleDir}/d` }],
  ['unarchive', { src: 'x.tar', dest: inaccessibleDir }],
  ['unarchive', { src: `${inaccessibleDir}/x.tar`, dest: '/tmp', remote_src: true }],
  ['fetch', { src: f, dest: folder, fail_on_missing: false }],
  ['file', { path: f, state: 'absent' }],
  ['file', { path: f, state: 'touch' }],
  ['file', { path: '/tmp/unseen', src: f, state: 'link' }],
  ['stat', { path: f }],
  ['slurp', { src: f }],
  ['wait_for', { path: f, state: 'absent' }],
  ['find', { paths: [`${inaccessibleDir}/d`] }],
  ['command', { cmd: 'true', creates: f }],
  ['shell', { cmd: 'true', removes: `${inaccessibleDir}/*` }],
  ['script', { cmd: 'run.sh', creates: f }],
  ['authorized_key', { user: 'debian', key, path: f }],
  ['authorized_key', { user: 'debian', key, path: `${inaccessibleDir}/deeper/f`, state: 'absent' }],
  ['known_hosts', { name: 'a.example', key: `a.example ${key}`, path: f }],
  ['sysctl', { name: 'kernel.pid_max', value: 99999, sysctl_file: f }],
  ['mount', { ...mounted, fstab: f }],
  ['swap', { path: `${inaccessibleDir}/swap`, size: '1M', state: 'present' }],
  ['filesystem', { dev: f, state: 'absent' }],
  ['parted', { device: f, state: 'absent', number: 1 }],
  ['selinux', { state: 'disabled', configfile: f }],
  ['yum_repository', { name: 'a', state: 'absent', reposdir: inaccessibleDir }],
  ['apt', { deb: `${inaccessibleDir}/a.deb` }],
  ['apt_repository', { repo: 'deb http://a.example/ b main', state: 'absent' }, apt],
  ['deb822_repository', { name: 'f', state: 'absent' }, apt],
  ['cron', { name: 'a', state: 'absent', cron_file: 'f' }, '/etc/cron.d'],
  ['modprobe', { name: 'overlay', persistent: 'absent' }, '/etc/modprobe.d'],
  ['alternatives', { name: 'unseen', path: '/bin/true', state: 'absent' }, '/var/lib/dpkg/alternatives'],
  ['hostname', { name: 'unseen' }, '/etc/hostname'],
  ['timezone', { name: 'Asia/Tokyo' }, '/etc/timezone'],
  ['user', { name: 'debian', password: '!' }, '/etc/shadow'],
  ['pam_limits', { domain: 'a', limit_type: 'soft', limit_item: 'core', value: 0, dest: f }],
  ['pamd', { name: 'f', path: inaccessibleDir, type: 'auth', control: 'required', module_path: 'a.so' }],
  ['openssh_keypair', { path: f }],
  ['capabilities', { path: f, capability: 'cap_chown+ep' }],
  ['apt_key', { id: 'ABCDEF01', keyring: f, state: 'absent' }],
  ['openssl_dhparam', { path: f }],
  ['htpasswd', { path: f, name: 'a', password: 'b' }],
  ['make', { chdir: `${inaccessibleDir}/d` }],
  ['k3s_disabled_components', { disable: ['a'], data_dir: inaccessibleDir }],
  ['kube_manifest_file', { path: f }],
  ['k3s_service_state', { ...k3sService, config_dir: inaccessibleDir }],
]

/** The modules that read no path that this test can make inaccessible, each with the reason. */
const exemptModules: Readonly<Record<string, string>> = {
  apk: 'reads a database: test/lab/modules/apk.test.ts breaks it',
  async_status: 'looks at a folder of its user’s own',
  dnf: 'test/slow/modules/packages.test.ts breaks the database, and hides a package file',
  firewalld: 'asks a daemon',
  getent: 'asks getent',
  iptables: 'iptables answers root alone, and any other with a failure',
  pip: 'asks pip',
  debconf: 'asks debconf',
  dpkg_selections: 'asks dpkg',
  npm: 'asks npm',
  ...Object.fromEntries(
    Object.keys(modules)
      .filter((one) => /^(?:mysql|postgresql)_/.test(one))
      .map((one) => [one, 'asks a database']),
  ),
  zypper_repository: 'its files may be read by all',
  k8s: 'as k8s_manifest',
  k8s_info: 'as k8s_manifest',
  k8s_drain: 'as k8s_manifest',
  k8s_scale: 'as k8s_manifest',
  helm: 'asks helm',
  helm_info: 'asks helm',
  helm_repository: 'asks helm',
  git: 'asks git: test/processes/modules/files/git.test.ts',
  group: 'asks getent',
  locale_gen: 'its files may be read by all',
  seboolean: 'asks getsebool',
  seport: 'asks semanage, which only answers root',
  host_lock: 'looks for locks of its user, and as root for all',
  inspect: 'tells what its script does',
  k3s_cluster_info: 'asks the cluster',
  k3s_command: 'looks at nothing',
  k3s_reset_script: 'looks at nothing',
  k3s_wake_pods: 'looks at nothing',
  k3s_docker_cluster: 'asks Docker',
  k3s_docker_remove: 'asks Docker',
  node_conformance_host: 'refuses a user whom Docker does not answer',
  k3s_key_check: 'asks k3s',
  k3s_log: 'asks the journal',
  k3s_start: 'asks the service manager',
  k8s_manifest: 'asks the cluster: test/lab/modules/k8s.test.ts has a kubectl that fails',
  k8s_node: 'as k8s_manifest',
  k8s_wait: 'as k8s_manifest',
  k3s_user_kubeconfig: 'takes no path, and warns of a home that it cannot use',
  kube_checkpoint: 'has no probe',
  kube_unproven: 'has no probe',
  kube_unproven_info: 'runs as root, once the facts have shown its record',
  kube_objects: 'asks the cluster',
  kube_failed_charts: 'asks the cluster',
  kube_traefik_info: 'asks the cluster',
  kube_defragment: 'asks etcd',
  kube_evidence: 'collects evidence, and leaves out what it cannot read',
  kube_probe: 'collects evidence, and leaves out what it cannot read',
  kube_server_backups: 'runs as root, and only reports',
  kube_schedule_state: 'runs as root, and only reports',
  kube_space: 'runs as root, and refuses only a disk that it has measured',
  k3s_bucket_list: 'asks S3',
  k3s_bucket_download: 'has no probe',
  kube_silent_nodes: 'asks the cluster',
  kube_former_servers: 'runs as root, and asks other servers',
  kube_lost_nodes: 'asks the cluster',
  k3s_join_token: 'asks the cluster',
  k3s_token_info: 'runs as root, and only reports',
  ...Object.fromEntries([...apiReaders, ...apiWriters].map((name) => [name, 'asks the cluster'])),
  kube_volumes: 'asks the cluster',
  kube_volume_check: 'runs as root',
  kube_volume_hold: 'runs as root',
  kubeadm_cluster_info: 'asks the cluster',
  kube_installation: 'takes no path, and names a file that it may not read in its result',
  kubeadm_cluster_settings: 'asks the cluster',
  kubeadm_node_settings: 'takes no path',
  kubeadm_setting_changes: 'takes no path',
  kubeadm_images: 'as copy',
  kube_first_configs: 'as copy',
  kubeadm_policy_plan: 'asks the cluster',
  kubeadm_leave: 'looks at nothing',
  kubeadm_quorum: 'asks etcd',
  kubeadm_step: 'looks at nothing',
  nftables: 'nft answers root alone, and any other with a failure',
  package: 'is one of the package managers',
  package_facts: 'asks the package manager',
  pacman: 'as dnf',
  ping: 'looks at nothing',
  reboot: 'looks at nothing but the boot id',
  rpm_key: 'as dnf',
  service: 'asks the service manager',
  service_facts: 'asks the service manager',
  setup: 'tells what the host tells: what it does not is missing, and nothing follows from that',
  systemd: 'asks systemd',
  tempfile: 'looks at nothing: what it makes is new',
  ufw: 'its files are root’s, and so is iptables',
  wait_for_connection: 'looks at nothing',
  zypper: 'as dnf',
}

test('every module has a case or an exemption', () => {
  const covered = new Set([...inaccessibleCases.map(([module]) => module), ...Object.keys(exemptModules)])
  expect(Object.keys(modules).filter((module) => !covered.has(module))).toEqual([])
  expect([...covered].filter((module) => !Object.hasOwn(modules, module))).toEqual([])
})

const cases = inaccessibleCases.map(([module, args, place]) => ({ module, args, place }))

test.each(cases)('$module $args fails on an inaccessible path', async ({ module, args, place }) => {
  if (place) await sh(`mkdir -p ${place}; stat -c %a ${place} >/srv/unseen/mode && chmod go= ${place}`)
  try {
    const { address } = lab.hosts.find((one) => one.name === name)!
    const site = `http://${address.replace(/\.\d+$/, '.1')}:${(web.address() as AddressInfo).port}/`
    const error = await failure(module, JSON.parse(JSON.stringify(args).replace('$SITE', site)), user)
    expect(error.message.toLowerCase()).toContain('permission denied')
    expect(error.message).toContain(place ?? inaccessibleDir)
  } finally {
    if (place) await sh(`chmod "$(cat /srv/unseen/mode)" ${place}`)
  }
})

test('find reports unreadable directories and searches the others', async () => {
  await sh('touch /srv/unseen/open')
  const args = { paths: '/srv/unseen', recurse: true, patterns: 'open' }
  const { fields } = await runModule(findModule('find')!, args, { host: user } as never, false)
  expect(fields).toMatchObject({ matched: 1, skipped_paths: { [inaccessibleDir]: 'Permission denied' } })
})

test('file touches a writable file that another user owns', async () => {
  await sh('touch -t 202001010000 /srv/unseen/shared && chmod 666 /srv/unseen/shared')
  await runModule(
    findModule('file')!,
    { path: '/srv/unseen/shared', state: 'touch' },
    { host: user } as never,
    true,
  )
  expect(await sh('date -r /srv/unseen/shared +%Y')).not.toBe('2020\n')
})

/** Simulates a network failure: kills the script's own connection before the script prints anything. */
const killOwnConnection = `p=$$
until [ "$p" -le 1 ] || [ "$(cat "/proc/$p/comm")" = sshd ]; do
  p=$(sed 's/.*) . \\([0-9]*\\) .*/\\1/' "/proc/$p/stat") || break
done
# If two probes run concurrently, the first may already have killed sshd.
[ "$p" -le 1 ] || kill -9 "$p"
sleep 2
`

/** Caches the wrapped batched queries, whose combined script also cuts the connection. */
const disconnectingBatches = new Map<BatchedQuery, BatchedQuery>()

function disconnectingBatch(batch: BatchedQuery): BatchedQuery {
  const join: BatchedQuery['join'] = (queries) => {
    const { script, answers } = batch.join(queries)
    return { script: { ...script, body: killOwnConnection + script.body }, answers }
  }
  const wrapped = disconnectingBatches.get(batch) ?? { join }
  disconnectingBatches.set(batch, wrapped)
  return wrapped
}

/** The modules that do not query the host in check mode, each with the reason. */
const modulesWithoutQuery: Readonly<Record<string, string>> = {
  command: 'always runs, unless creates or removes is told',
  shell: 'the same',
  script: 'the same',
  k3s_command: 'the same',
  k3s_reset_script: 'the same',
  k3s_wake_pods: 'the same',
  kubeadm_leave: 'the same',
  kubeadm_step: 'the same',
  kube_checkpoint: 'the same',
  kube_unproven: 'the same',
  ...Object.fromEntries(apiWriters.map((name) => [name, 'the same'])),
  k3s_bucket_download: 'always downloads',
  kube_volume_check: 'asks only other hosts, and leaves out those that do not answer',
  tempfile: 'always makes another one',
  wait_for_connection: 'is what waits until there is an answer',
}

test('no module reports a state when the connection is cut during its probe', async () => {
  const waiting = [...new Map(validArguments().map((one) => [one.module.name, one])).values()]
  const outcomes: Record<string, string> = {}
  const worker = async () => {
    const host = await connectLabHost(lab, name)
    const withDisconnect =
      (run: typeof host.query) =>
      ({ batch, ...script }: Query) =>
        run({
          ...script,
          body: killOwnConnection + script.body,
          ...(batch ? { batch: disconnectingBatch(batch) } : {}),
        })
    const disconnectingHost = { ...host, run: withDisconnect(host.run), query: withDisconnect(host.query) }
    for (let next = waiting.pop(); next; next = waiting.pop()) {
      const resolvedArgs = JSON.parse(JSON.stringify(next.args).replaceAll('/controller', folder))
      outcomes[next.module.name] = await failure(next.module.name, resolvedArgs, disconnectingHost).then(
        ({ message }) => (/connection was lost/.test(message) ? 'lost' : message),
        ({ message }) => (Object.hasOwn(modulesWithoutQuery, next!.module.name) ? 'lost' : message),
      )
    }
    await host.close()
  }
  await Promise.all(Array.from({ length: 4 }, worker))
  expect(outcomes).toEqual(Object.fromEntries(Object.keys(modules).map((module) => [module, 'lost'])))
})
