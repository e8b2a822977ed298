import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { applyOrPredict, planModule, validate } from '../../../runner/engine/task/module.js'
import { UnknownError } from '../../../runner/engine/task/unknown.js'
import { ModuleFailure } from '../../../runner/modules/kit/module.js'
import { localController } from '../../support/cases.js'
import { apiReaders, apiWriters, validArguments } from '../../support/hostile.js'
import { findModule, modules } from '../../support/library.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'

/** If a task would fail, check mode must report it as failed, or as unknown if it cannot tell, but never as changed or ok. */
const name = 'agent-1'
const folder = mkdtempSync(join(tmpdir(), 'tsplay-refused-'))

let host: LabModuleHost
let web: Server
/** The URL of the controller on the lab's bridge. */
let site: string

beforeAll(async () => {
  const lab = openLab(ourLabDir())
  await lab.fresh(name)
  await lab.install(name, 'curl', 'iptables', 'ufw')
  const { address } = lab.hosts.find((one) => one.name === name)!
  host = await connectLabHost(lab, name)
  for (const file of ['text', 'run.sh', 'x.tar', 'x.zip']) writeFileSync(join(folder, file), '')
  // A server on the lab's network that answers every request with 404.
  web = createServer((_request, response) => response.writeHead(404).end()).listen(0, '0.0.0.0')
  await once(web, 'listening')
  site = `http://${address.replace(/\.\d+$/, '.1')}:${(web.address() as AddressInfo).port}`
  await host.query({ body: 'apt-get -qq update && mkdir -p /srv/refused && : >/srv/refused/f' })
})
afterAll(async () => {
  web.close()
  await host?.query({ body: 'rm -rf /srv/refused' })
  await host?.close()
  rmSync(folder, { recursive: true, force: true })
})

const f = '/srv/refused/f'
const missingPath = '/srv/none/such'
const unknownOwner = { owner: 'no-such-user' }
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ'
const k3sService = validArguments().find(({ module }) => module.name === 'k3s_service_state')!.args

type Row = readonly [module: string, args: object, says: string]

const rows: readonly Row[] = [
  [
    'alternatives',
    { name: 'pager', path: missingPath, link: '/usr/bin/pager' },
    `${missingPath} does not exist`,
  ],
  ['apt', { name: 'no-such-package' }, 'the package no-such-package does not exist'],
  ['apt', { name: 'less=99.9' }, 'the package less=99.9 does not exist'],
  ['apt', { name: 'no-such-package', update_cache: true, cache_valid_time: 0 }, 'lists are updated first'],
  ['apt', { deb: '/none.deb' }, '/none.deb'],
  ['apt_key', { file: missingPath }, `${missingPath} does not exist`],
  ['assemble', { src: missingPath, dest: f }, `${missingPath} does not exist`],
  ['assemble', { src: '/etc/apt', dest: f, ...unknownOwner }, 'the user no-such-user does not exist'],
  ['async_status', { jid: 'none' }, 'could not find the job'],
  ['authorized_key', { user: 'no-such-user', key }, 'the user no-such-user does not exist'],
  ['blockinfile', { path: missingPath, block: 'x' }, 'does not exist'],
  ['blockinfile', { path: f, block: 'x', ...unknownOwner }, 'the user no-such-user does not exist'],
  ['capabilities', { path: missingPath, capability: 'cap_chown+ep' }, 'does not exist'],
  ['command', { cmd: 'no-such-program -v' }, 'the command no-such-program does not exist'],
  ['command', { cmd: `${missingPath}/program` }, `${missingPath}/program does not exist`],
  ['command', { cmd: 'true', chdir: missingPath }, `${missingPath} does not exist`],
  ['copy', { content: 'x', dest: `${missingPath}/f` }, `${missingPath} does not exist`],
  ['copy', { content: 'x', dest: f, ...unknownOwner }, 'the user no-such-user does not exist'],
  ['copy', { src: missingPath, dest: f, remote_src: true }, `${missingPath} does not exist`],
  ['cron', { name: 'x', job: 'true', user: 'no-such-user' }, 'crontab'],
  ['fetch', { src: missingPath, dest: `${folder}/to` }, `${missingPath} does not exist`],
  ['file', { path: missingPath, mode: '0600' }, 'does not exist'],
  ['file', { path: `${missingPath}/f`, state: 'touch' }, 'does not exist'],
  ['file', { path: `${f}2`, src: missingPath, state: 'link' }, `${missingPath} does not exist`],
  [
    'file',
    { path: '/srv/refused/d', state: 'directory', ...unknownOwner },
    'the user no-such-user does not exist',
  ],
  ['get_url', { url: '$SITE/none', dest: `${f}3` }, 'the server answered 404'],
  ['get_url', { url: '$SITE/none', dest: `${missingPath}/f` }, 'does not exist'],
  ['getent', { database: 'passwd', key: 'no-such-user' }, 'no-such-user'],
  ['git', { repo: missingPath, dest: '/srv/refused/git' }, ''],
  ['group', { name: 'x', gid: 0 }, 'the GID 0 belongs to another group'],
  ['group', { name: 'debian', state: 'absent' }, 'the primary group of the user debian'],
  ['ini_file', { path: missingPath, section: 'a', option: 'b', value: 'c', create: false }, 'does not exist'],
  ['iptables', { chain: 'NONE', protocol: 'tcp', jump: 'ACCEPT' }, 'the chain filter NONE does not exist'],
  ['k3s_service_state', { ...k3sService, config_dir: f }, `not a directory: ${f}`],
  ['lineinfile', { path: missingPath, line: 'x' }, 'does not exist'],
  ['locale_gen', { name: 'xx_XX.UTF-8' }, ''],
  ['make', { chdir: missingPath }, 'does not exist'],
  ['modprobe', { name: 'no_such_module' }, 'the kernel module no_such_module does not exist'],
  ['mount', { path: '/mnt/x', src: '/dev/none', fstype: 'ext4', state: 'mounted' }, 'the device /dev/none'],
  ['mount', { path: '/mnt/x', src: 'x', fstype: 'nonefs', state: 'mounted' }, 'the file system type nonefs'],
  ['mount', { path: '/mnt/x', state: 'remounted' }, 'nothing is mounted at /mnt/x'],
  ['openssh_keypair', { path: `${missingPath}/key` }, `${missingPath} does not exist`],
  ['openssh_keypair', { path: '/srv/refused/key', ...unknownOwner }, 'the user no-such-user does not exist'],
  ['openssl_dhparam', { path: `${missingPath}/dh` }, `${missingPath} does not exist`],
  ['package', { name: 'no-such-package' }, 'the package no-such-package does not exist'],
  [
    'pam_limits',
    { domain: 'x', limit_type: 'soft', limit_item: 'core', value: 1, dest: `${missingPath}/f` },
    missingPath,
  ],
  ['pamd', { name: 'none', type: 'auth', control: 'required', module_path: 'a.so' }, 'does not exist'],
  ['pip', { name: 'x' }, 'the command pip3 does not exist'],
  ['npm', { name: 'x', global: true }, 'the command npm does not exist'],
  ['replace', { path: missingPath, regexp: 'a' }, 'does not exist'],
  ['script', { cmd: 'run.sh', executable: missingPath }, `${missingPath} does not exist`],
  ['script', { cmd: 'run.sh', chdir: missingPath }, `${missingPath} does not exist`],
  ['service', { name: 'none', state: 'started' }, 'none'],
  ['service', { name: 'none', enabled: true }, 'none'],
  ['shell', { cmd: 'true', chdir: missingPath }, `${missingPath} does not exist`],
  ['shell', { cmd: 'true', executable: missingPath }, `${missingPath} does not exist`],
  ['slurp', { src: missingPath }, missingPath],
  ['filesystem', { dev: missingPath, fstype: 'ext4' }, `${missingPath} does not exist`],
  ['filesystem', { dev: f, fstype: 'f2fs' }, 'the command mkfs.f2fs does not exist'],
  ['parted', { device: missingPath, state: 'present', number: 1 }, `${missingPath} does not exist`],
  ['swap', { state: 'present', path: `${missingPath}/swap`, size: '1M' }, `${missingPath} does not exist`],
  ['sysctl', { name: 'no.such', value: '1' }, 'the kernel setting no.such does not exist'],
  ['systemd', { name: 'none', state: 'restarted' }, 'none'],
  ['tempfile', { path: missingPath }, `${missingPath} does not exist`],
  ['template', { src: 'text', dest: `${missingPath}/f` }, `${missingPath} does not exist`],
  ['template', { src: 'text', dest: f, ...unknownOwner }, 'the user no-such-user does not exist'],
  ['timezone', { name: 'No/Where' }, 'No/Where'],
  ['ufw', { rule: 'allow', name: 'NoProfile' }, 'NoProfile'],
  ['unarchive', { src: '/none.tar', dest: '/srv', remote_src: true }, '/none.tar does not exist'],
  [
    'unarchive',
    { src: '$SITE/none.tar', dest: '/srv', remote_src: true },
    'only known when it is on the host',
  ],
  ['unarchive', { src: 'x.zip', dest: '/srv' }, 'only known when it is on the host'],
  ['uri', { url: '$SITE/none' }, '404'],
  ['user', { name: 'x', group: 'no-such-group' }, 'the group no-such-group does not exist'],
  ['user', { name: 'x', groups: ['sudo', 'no-such-group'] }, 'the group no-such-group does not exist'],
  ['user', { name: 'x', uid: 0 }, 'the UID 0 belongs to another user'],
  ['user', { name: 'debian', uid: 0 }, 'the UID 0 belongs to another user'],
  ['wait_for', { path: missingPath, timeout: 1 }, 'check mode does not wait'],
]

/** The modules without a row, each with the reason. */
const unlisted: Readonly<Record<string, string>> = {
  ...exempt('asks programs that this host does not have, and fails without them', [
    ...['apk', 'dnf', 'pacman', 'zypper', 'rpm_key', 'zypper_repository', 'seboolean', 'seport', 'selinux'],
    ...['firewalld', 'helm', 'helm_repository', 'k8s', 'k8s_info', 'k8s_manifest', 'k8s_node', 'k8s_wait'],
    ...['k3s_docker_cluster', 'k3s_docker_remove', 'node_conformance_host'],
    ...['helm_info', 'k8s_drain', 'k8s_scale', 'kube_volumes', 'kube_objects', 'kube_failed_charts'],
    ...['kube_traefik_info', 'kubeadm_images', 'k3s_join_token', 'k3s_wake_pods'],
    ...['kubeadm_policy_plan', ...apiReaders, ...apiWriters],
    ...['kube_defragment', 'kube_evidence', 'kube_probe', 'kube_space', 'k3s_reset_script'],
    ...['k3s_cluster_info', 'k3s_command', 'k3s_start', 'mysql_db', 'mysql_query', 'mysql_user'],
    ...['mysql_variables', 'postgresql_db', 'postgresql_ext', 'postgresql_privs', 'postgresql_query'],
    ...['postgresql_user', 'kubeadm_cluster_info', 'kubeadm_leave', 'kubeadm_quorum', 'kubeadm_step'],
  ]),
  ...exempt('refuses nothing but wrong arguments, which are found before the run', [
    ...['apt_repository', 'deb822_repository', 'yum_repository', 'debconf', 'dpkg_selections', 'hostname'],
    ...['known_hosts', 'nftables', 'host_lock', 'reboot', 'synchronize', 'htpasswd', 'kube_checkpoint'],
    ...['kube_first_configs', 'kube_unproven', 'kube_volume_hold'],
  ]),
  ...exempt('only reads, and so fails alike in check mode', ['kube_volume_check']),
  ...exempt('warns instead of failing, because kubectl for the login user is optional', [
    'k3s_user_kubeconfig',
  ]),
  ...exempt('returns its problem, which no_log would hide in a failure', [
    'k3s_bucket_list',
    'k3s_bucket_download',
  ]),
  ...exempt('only reads, and tells what is there', [
    ...['kube_lost_nodes', 'k3s_token_info', 'kube_unproven_info'],
    ...['kube_schedule_state', 'kube_server_backups', 'kube_silent_nodes', 'kube_former_servers'],
    ...['inspect', 'k3s_file_state', 'k3s_key_check', 'kube_installation'],
    ...[
      'kubeadm_cluster_settings',
      'kubeadm_node_settings',
      'kubeadm_setting_changes',
      'kube_manifest_file',
      'k3s_disabled_components',
    ],
    ...['find', 'stat', 'ping', 'setup', 'package_facts', 'service_facts', 'k3s_log', 'wait_for_connection'],
  ]),
}

function exempt(reason: string, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.map((module) => [module, reason]))
}

test('every module has a row or an exemption', () => {
  const covered = new Set([...rows.map(([module]) => module), ...Object.keys(unlisted)])
  expect(Object.keys(modules).filter((module) => !covered.has(module))).toEqual([])
})

test.each(rows)('%s %j', async (module, args, message) => {
  const resolvedArgs = JSON.parse(JSON.stringify(args).replaceAll('$SITE', site))
  const found = findModule(module)!
  const predict = async () => {
    const planned = await planModule(
      found,
      validate(found, resolvedArgs, false),
      host,
      localController(folder),
    )
    return applyOrPredict(found, planned, host, undefined, [])
  }
  const error = await predict().then(
    ({ status, summary }) => expect.fail(`${module} is foretold as ${status}: ${summary.join(', ')}`),
    (thrown: unknown) => thrown,
  )
  expect(error instanceof ModuleFailure || error instanceof UnknownError, String(error)).toBe(true)
  expect((error as Error).message).toContain(message)
})
