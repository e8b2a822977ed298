import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { argumentsOf } from '../../../runner/modules/kit/doc.js'
import { invalidArgumentNames } from '../../support/hostile.js'
import { findModule, modules } from '../../support/library.js'

/** Arguments that no code reads, as `argument` or `module.argument`, keyed by the reason why ignoring them is safe. */
const harmless: Readonly<Record<string, string>> = {
  'files are always replaced atomically': 'unsafe_writes get_url.tmp_dest',
  'only the value that describes tsplay is accepted':
    'postgresql_user.encrypted stat.get_attributes openssh_keypair.private_key_format ' +
    'synchronize.owner synchronize.group synchronize.archive synchronize.recursive synchronize.dirs synchronize.links synchronize.times',
  'selects or installs a library or program with the same result':
    'apt.force_apt_get apt.auto_install_module_deps apt_repository.install_python_apt dnf.install_repoquery dnf.use_backend ' +
    'hostname.use openssh_keypair.backend openssl_dhparam.select_crypto_backend',
  'tunes rsync and its connection, which are not used':
    'compress partial delay_updates rsync_path rsync_timeout private_key dest_port set_remote_user use_ssh_args verify_host ssh_connection_multiplexing',
  'no shell is used, and Ansible ignores it too': 'command.executable',
  'affects only speed': 'unarchive.io_buffer_size iptables.numeric',
  'is always done': 'force_basic_auth fetch.validate_checksum uri.force persist_config helm.replace',
  'values are always quoted': 'trust_input mysql_user.column_case_sensitive',
  'is for PPAs, which are refused': 'apt_repository.validate_certs',
  'the module does not connect to a cluster':
    'helm_repository.kubeconfig helm_repository.context helm_repository.validate_certs helm_repository.host helm_repository.api_key helm_repository.ca_cert',
}
const exemptArguments = new Set(Object.values(harmless).flatMap((names) => names.split(' ')))

const root = resolve(import.meta.dirname, '../../..')
const sources = new Map(
  ['runner/modules', 'roles'].flatMap((top) =>
    readdirSync(join(root, top), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts') && !/^(control|kit)\//.test(path))
      .map((path) => [join(root, top, path), readFileSync(join(root, top, path), 'utf8')] as const),
  ),
)

/** Returns the code of a file and its transitive imports, without comments and without strings of more than one word. */
function codeOf(entry: string): string {
  const files = new Set([entry])
  for (const file of files)
    for (const [, path] of sources.get(file)?.matchAll(/from '((?:\.|tsplay\/roles)[^']+)\.js'/g) ?? [])
      files.add(resolve(dirname(file), `${path!.replace(/^tsplay/, root)}.ts`))
  return [...files]
    .map((file) => sources.get(file) ?? '')
    .join('\n')
    .replace(/^\s*(\/\/|\/?\*).*|'[^'\n]*'/gm, (text) => (/^'\w+'$/.test(text) ? text : ''))
}

// yum_repository writes all arguments to the file without naming them in its code. The k3s modules are not public.
const checked = Object.values(modules).filter(({ name }) => !/^(yum_repository$|k3s_)/.test(name))

test.each(checked)('$name reads each of its arguments', (module) => {
  const code = codeOf(
    [...sources.keys()].find((path) =>
      new RegExp(`\n {2,4}name: '${module.name}',`).test(sources.get(path)!),
    )!,
  )
  const unread = argumentsOf(module).filter(
    ({ name, description }) =>
      /^Accepted\b/.test(description) ||
      !new RegExp(`\\.${name}\\b|\\b${name}\\b(?!\\??:)|[{,] ${name}: \\w+ ?[,}=]`).test(code),
  )
  expect(
    unread
      .map(({ name }) => name)
      .filter((name) => !exemptArguments.has(name) && !exemptArguments.has(`${module.name}.${name}`)),
  ).toEqual([])
})

const request = { url: 'http://127.0.0.1/', dest: '/a', headers: { Token: 'a' } }

test.each<[string, object, object]>([
  ['apt', { state: 'absent', autoremove: true }, { deb: '/a.deb' }],
  ['cron', { name: 'a', job: 'b', special_time: 'daily' }, { hour: 3 }],
  ['cron', { name: 'a', job: 'b', env: true }, { disabled: true }],
  ['debconf', { name: 'a', question: 'b', vtype: 'string', value: 'c' }, { question: undefined }],
  ['filesystem', { dev: '/a', fstype: 'vfat' }, { resizefs: true }],
  ['filesystem', { dev: '/a', fstype: 'vfat' }, { uuid: '1' }],
  ['parted', { device: '/a', state: 'present', number: 1 }, { name: 'a' }],
  ['get_url', request, { unredirected_headers: ['token'] }],
  ['uri', request, { unredirected_headers: ['token'] }],
  ['helm_repository', { name: 'a', repo_url: request.url }, { repo_password: 'b' }],
  ['iptables', { chain: 'INPUT', source: '10.0.0.1' }, { flush: true }],
  ['iptables', { chain: 'INPUT', source: '10.0.0.1' }, { policy: 'DROP' }],
  ['k8s', { src: '/a', apply: true }, { merge_type: 'merge' }],
  ['mysql_user', { name: 'a' }, { plugin_auth_string: 'x' }],
  ['mysql_user', { name: 'a' }, { plugin_hash_string: 'x' }],
  ['mysql_user', { name: 'a', password: 'x' }, { plugin: 'unix_socket' }],
  ['mysql_user', { name: 'a' }, { tls_requires: { SUBJEKT: 'x' } }],
  ['npm', { path: '/a' }, { version: '1' }],
  ['npm', { path: '/a', name: 'a', state: 'absent' }, { ci: true }],
  ['openssh_keypair', { path: '/a' }, { private_key_format: 'pkcs8' }],
  ['ufw', { rule: 'allow', port: 22 }, { to_port: 23 }],
  ['ufw', { rule: 'allow', port: 22, state: 'enabled' }, { rule: undefined }],
  ['zypper', { state: 'dist-upgrade' }, { name: 'a' }],
])('%s with %j rejects %o instead of ignoring an argument', (name, valid, added) => {
  expect(invalidArgumentNames(findModule(name)!, valid)).toBeUndefined()
  expect(invalidArgumentNames(findModule(name)!, { ...valid, ...added })).toEqual(Object.keys(added))
})
