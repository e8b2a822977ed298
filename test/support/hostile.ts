import { type ArgumentDoc, argumentsOf } from '../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../runner/modules/kit/module.js'
import { expandPlaceholders } from './cases.js'
import { modules } from './library.js'

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ'

const sites = [{ node: 'a', host: null, state: 'unread', groups: [] }]

const deadBucket = { endpoint: '127.0.0.1:1', bucket: 'b', 'access-key': 'k', 'secret-key': 's' }

/** The modules of the roles that ask the API in their probe. */
export const apiReaders = [
  ...[
    'kube_held_pods',
    'kube_kubelet_driver',
    'k3s_stalled_cache',
    'kube_dns',
    'kube_workloads',
    'kube_cordon',
    'kube_list',
  ],
  ...[
    'kube_record',
    'kube_person_objects',
    'kube_api_metrics',
    'kubeadm_addon_objects',
    'kubeadm_status_info',
    'kubeadm_dns',
  ],
  ...['kube_provisioned_volumes', 'kube_volume_plan', 'kube_volume_settle', 'kube_volume_restore'],
]

/** Those that call it only when they apply. */
export const apiWriters = [
  ...['k3s_leave', 'kube_delete', 'kube_patch', 'kube_person_signing', 'kube_await_workloads', 'kube_vacate'],
  ...['kube_network_pods', 'kube_verify_pods', 'kube_volume_move', 'kube_volume_backup'],
]

/** Valid arguments for modules that need more than a name. `$DIR` is the case's directory. It has a file f and a directory d. */
const validArgsByModule: Readonly<Record<string, readonly object[]>> = {
  apt_repository: [{ repo: 'deb http://127.0.0.1:1/ x main', filename: 'x' }],
  deb822_repository: [{ name: 'x', uris: 'http://127.0.0.1:1/', suites: 'x', components: 'main' }],
  selinux: [{ state: 'disabled', configfile: '$DIR/f' }],
  yum_repository: [{ name: 'x', description: 'x', baseurl: 'http://127.0.0.1:1/', reposdir: '$DIR/d' }],
  alternatives: [{ name: 'x', path: '/bin/true' }],
  apt: [{ name: 'x' }, { deb: '/x.deb' }],
  assemble: [{ src: '$DIR/d', dest: '$DIR/g' }],
  async_status: [{ jid: 'x' }],
  authorized_key: [{ user: 'root', path: '$DIR/k', key }],
  blockinfile: [
    { path: '$DIR/f', block: 'x', create: true },
    { dest: '$DIR/f', block: 'x' },
  ],
  command: [{ argv: ['true', 'x'] }, { argv: ['true'], stdin: 'x' }, { cmd: 'true x' }],
  copy: [
    { content: 'x', dest: '$DIR/g' },
    { src: '$DIR/f', dest: '$DIR/g', remote_src: true },
    { src: 'one', dest: '$DIR/g' },
  ],
  cron: [{ name: 'x', job: 'true', user: 'root', cron_file: 'x' }],
  fetch: [{ src: '$DIR/f', dest: '$CONTROLLER/to', flat: true }],
  file: [
    { path: '$DIR/g', state: 'touch' },
    { path: '$DIR/g', state: 'directory', recurse: true },
    { path: '$DIR/g', state: 'absent' },
    { path: '$DIR/g', src: 'f', state: 'link', force: true },
    { name: '$DIR/g', state: 'touch' },
    { dest: '$DIR/g', state: 'touch' },
  ],
  find: [
    { paths: ['$DIR'], patterns: ['*'], excludes: ['x'], contains: 'x' },
    { path: '$DIR', recurse: true },
  ],
  firewalld: [{ zone: 'x', service: 'x', state: 'enabled', permanent: true }],
  get_url: [{ url: 'http://127.0.0.1:1/x', dest: '$DIR/g', timeout: 1, url_username: 'x' }],
  ini_file: [{ path: '$DIR/f', section: 's', option: 'o', value: 'v' }],
  k3s_cluster_info: [{}],
  k3s_command: [{ argv: ['token', 'list'], installation: { binary: '/bin/true' } }],
  k3s_docker_cluster: [{ cluster: { name: 'x', image: 'x:1' } }],
  node_conformance_host: [{}],
  k3s_reset_script: [{ action: 'look', inputs: { data_dir: '$DIR/d' } }],
  k3s_key_check: [{ binaries: ['/bin/true'], role: 'server', keys: ['x'] }],
  k3s_file_state: [{ src: 'one', dest: '$DIR/g' }],
  k3s_log: [{ unit: 'x' }],
  k3s_service_state: [
    {
      ...{ unit: 'x', init: 'openrc', binary: '$DIR/f', release_binary: '$DIR/g' },
      ...{ config_dir: '$DIR/d', data_dir: '$DIR/d', systemd_dir: '$DIR/d' },
    },
  ],
  k3s_start: [{ unit: 'x', data_dir: '$DIR/d', timeout: 1 }],
  k3s_wake_pods: [{ nodes: ['x'], timeout: 1 }],
  k8s_manifest: [{ definition: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' } } }],
  k8s_wait: [{ api: true }, { node: 'x', version: 'x' }],
  kubeadm_cluster_info: [{}],
  kube_installation: [{}],
  kube_checkpoint: [{ dir: '$DIR/d', part: 'x', paths: ['$DIR/f'], mark: 'x' }],
  kube_unproven: [{ dir: '$DIR/d', state: 'begun', controllers: [{ name: 'x', lease: 'x' }], error: 'x' }],
  kube_unproven_info: [{ dir: '$DIR/d', unit: 'x' }],
  kube_objects: [{ record: '', controller: true, packaged: ['x'] }],
  kube_failed_charts: [{ controller: true }],
  kube_traefik_info: [{}],
  k3s_disabled_components: [{ data_dir: '$DIR/d' }],
  kube_defragment: [{ distribution: 'k3s', pki: '$DIR/d', datastore: '$DIR/d', disarm: false, timeout: 1 }],
  kube_evidence: [{ config: '$DIR/d', data: '$DIR/d' }],
  kube_probe: [
    {
      distribution: 'k3s',
      unit: 'x',
      runtime: 'k3s',
      data_dir: '$DIR/d',
      datastore: '$DIR/d',
      pki: '$DIR/d',
    },
  ],
  k3s_bucket_list: [{ settings: deadBucket }],
  k3s_bucket_download: [{ settings: deadBucket, name: 'a', dest: '$DIR/f' }],
  kube_schedule_state: [{ prefix: '$DIR/d' }],
  kube_server_backups: [
    {
      host: 's1',
      cluster: null,
      places: [{ kind: 'snapshots', directory: '$DIR/d' }],
      wiped: ['$DIR/d'],
      has_own_schedule: false,
    },
  ],
  kube_space: [{ datastore: '$DIR/d', needs: [{ path: '$DIR/d' }] }],
  kube_manifest_file: [{ path: '$DIR/f' }],
  kube_held_pods: [{}],
  kube_kubelet_driver: [{ node: 'a' }],
  k3s_leave: [{ nodes: [{ name: 'a', member: null }] }],
  k3s_stalled_cache: [{ unit: 'x' }],
  kube_dns: [{ stage: 'found', nodes_per_replica: 1, wait: 0 }],
  kube_workloads: [{}],
  kube_cordon: [{ nodes: ['a'], reason: 'reboot' }],
  kube_delete: [
    { resource: 'pods', names: ['a'] },
    { resource: 'pods', label_selector: 'a' },
  ],
  kube_list: [{ resource: 'pods', required: false }],
  kube_patch: [{ resource: 'pods', names: ['a'], patch: {} }],
  kube_record: [{ name: 'x', required: false }],
  kube_person_objects: [{ request: { id: 'x', role: null, namespace: null } }],
  kube_person_signing: [{ request: { user: 'x' }, key: 'x' }],
  kube_await_workloads: [{ expected: [{ name: 'x', ready: 1 }], cause: 'x' }],
  kube_vacate: [{ nodes: [{ name: 'a', drain: null }] }],
  kube_api_metrics: [{}],
  kube_network_pods: [{ state: 'absent', nodes: [{ name: 'a', host: null, address: 'x' }] }],
  kube_verify_pods: [{ stage: 'servers', namespace: 'x', objects: [] }],
  kubeadm_addon_objects: [{ wait: 0 }],
  kubeadm_status_info: [{}],
  kubeadm_dns: [{ wait: 0 }],
  kube_lost_nodes: [{ timeout: 0.01 }],
  k3s_token_info: [{}],
  k3s_join_token: [{ node: 'a', kubectl: '/bin/false' }],
  kube_silent_nodes: [{ nodes: ['a'], timeout: 0.01 }],
  kube_former_servers: [
    { distribution: 'k3s', data_dir: '$DIR/d', url: 'x', stopped: ['a'], kubectl: '/bin/false' },
  ],
  kube_volumes: [{}],
  kube_provisioned_volumes: [{}],
  kube_volume_plan: [{ sites, request: { leaving: ['a'], drained: ['a'] } }],
  kube_volume_move: [{ sites, leaving: ['a'], nodes: [{ name: 'a', drain: {} }], discards: {} }],
  kube_volume_settle: [{ sites }],
  kube_volume_hold: [{ paths: ['$DIR/d'] }],
  kube_volume_backup: [{ sites, backup: '$CONTROLLER', hosts: ['a'] }],
  kube_volume_check: [{ backup: null, hosts: [] }],
  kube_volume_restore: [{ sites, backup: null, scope: 'cluster' }],
  k3s_user_kubeconfig: [{ admin: 'x', state: 'absent' }],
  kubeadm_cluster_settings: [{ kubectl: '/bin/false', bin: '/bin' }],
  kubeadm_node_settings: [{ cluster: {} }],
  kubeadm_setting_changes: [{ files: [{ dest: '/x', content: 'x' }] }],
  kubeadm_images: [
    { runtime: 'crio', directory: '$DIR/d', images: [{ name: 'x', src: '$CONTROLLER/one', record: 'y' }] },
  ],
  kubeadm_policy_plan: [{ image: 'x' }],
  kube_first_configs: [{ dest: '$DIR/new', configs: [] }],
  kubeadm_leave: [{ nodes: [{ name: 'x', addresses: ['x'], server: true }] }],
  kubeadm_quorum: [{ name: 'x', addresses: ['x'] }],
  kubeadm_step: [{ src: 'run.sh', installation: { bin: '/bin', timeout: 1 } }],
  known_hosts: [
    { name: 'x', path: '$DIR/k', key: `x ${key}` },
    { name: 'x', path: '$DIR/k', state: 'absent' },
  ],
  locale_gen: [{ name: 'x' }],
  pam_limits: [{ domain: 'x', limit_type: 'soft', limit_item: 'core', value: 1, dest: '$DIR/f' }],
  pamd: [{ name: 'f', path: '$DIR', type: 'auth', control: 'x', module_path: 'x', module_arguments: 'x' }],
  openssh_keypair: [{ path: '$DIR/k', type: 'ed25519', comment: 'x', passphrase: 'x' }],
  capabilities: [{ path: '$DIR/f', capability: 'cap_chown+ep' }],
  filesystem: [{ dev: '$DIR/f', fstype: 'ext4' }],
  parted: [{ device: '$DIR/f', state: 'present', label: 'gpt', number: 1 }],
  seboolean: [{ name: 'x', state: true }],
  seport: [{ ports: 1, proto: 'tcp', setype: 'x' }],
  make: [{ chdir: '$DIR', target: 'x', params: { x: 'x' } }],
  git: [{ repo: '$DIR/none', dest: '$DIR/g', key_file: '$DIR/f', clone: false }],
  iptables: [{ chain: 'x', protocol: 'tcp', comment: 'x' }],
  pip: [{ name: 'x', virtualenv: '$DIR/none' }, { requirements: '$DIR/none' }],
  apt_key: [{ id: '12345678', keyring: '$DIR/none', state: 'absent' }],
  debconf: [{ name: 'x', question: 'x', vtype: 'string', value: 'x' }],
  dpkg_selections: [{ name: 'x', selection: 'hold' }],
  npm: [{ name: 'x', global: true }],
  zypper_repository: [{ name: 'x', repo: 'x' }],
  k8s: [{ kind: 'Pod', name: 'x' }, { src: '$DIR/f' }],
  k8s_info: [{ kind: 'Pod' }],
  k8s_scale: [{ kind: 'Deployment', name: 'x', replicas: 1 }],
  helm_info: [{ name: 'x', release_namespace: 'x' }],
  helm: [{ name: 'x', release_namespace: 'x', chart_ref: 'x' }],
  helm_repository: [{ name: 'x', repo_url: 'http://127.0.0.1:1/' }],
  openssl_dhparam: [{ path: '$DIR/f', state: 'absent' }],
  htpasswd: [{ path: '$DIR/f', name: 'x', password: 'x' }],
  mysql_db: [{ name: 'x' }, { name: 'x', state: 'dump', target: '$DIR/g' }],
  mysql_query: [
    { query: 'SELECT %s', positional_args: ['x'] },
    { query: 'SELECT %(x)s', named_args: { x: 'x' } },
  ],
  mysql_user: [{ name: 'x', password: 'x', priv: 'x.*:ALL' }],
  mysql_variables: [{ variable: 'x', value: 'x' }],
  postgresql_db: [{ name: 'x' }, { name: 'x', state: 'dump', target: '$DIR/g' }],
  postgresql_ext: [{ name: 'x', login_db: 'x' }],
  postgresql_privs: [
    { login_db: 'x', roles: 'x', privs: 'SELECT', objs: 'x' },
    { login_db: 'x', roles: 'x', type: 'group', objs: 'x' },
  ],
  postgresql_query: [
    { query: 'SELECT %s', positional_args: ['x'] },
    { query: 'SELECT %(x)s', named_args: { x: 'x' } },
  ],
  postgresql_user: [{ name: 'x', password: 'x' }],
  lineinfile: [
    { path: '$DIR/f', line: 'x', regexp: 'a' },
    { path: '$DIR/f', line: 'x', search_string: 'a' },
    { path: '$DIR/f', line: 'x', insertafter: 'a', create: true },
  ],
  mount: [{ path: '/mnt/x', src: 'x', fstype: 'tmpfs', state: 'present', fstab: '$DIR/f' }],
  nftables: [{ comment: 'x', rule: 'tcp dport 1 accept' }],
  host_lock: [{}],
  ping: [{ data: 'x' }],
  reboot: [{}],
  replace: [{ path: '$DIR/f', regexp: 'a', replace: 'b' }],
  rpm_key: [{ key: '/x.asc' }, { key: 'http://127.0.0.1:1/x', fingerprint: 'A'.repeat(40) }],
  script: [{ cmd: 'run.sh x' }],
  inspect: [{ src: 'run.sh', argv: ['x'] }, { script: ':' }],
  setup: [{}],
  package_facts: [{ manager: 'auto' }],
  service_facts: [{}],
  getent: [{ database: 'passwd', key: 'x', service: 'files', split: ':' }],
  shell: [{ cmd: 'true' }],
  slurp: [{ src: '$DIR/f' }, { path: '$DIR/f' }],
  stat: [{ path: '$DIR/f' }],
  synchronize: [{ src: './', dest: '$DIR/g', rsync_opts: ['--exclude=x'] }],
  swap: [{ state: 'present', size: '1M' }],
  sysctl: [{ name: 'kernel.ostype', value: 'x' }],
  systemd: [
    { name: 'x', state: 'started' },
    { unit: 'x', state: 'started' },
    { service: 'x', state: 'started' },
  ],
  tempfile: [{ path: '$DIR', prefix: 'a', suffix: 'b' }],
  template: [{ src: 'one', dest: '$DIR/g' }],
  ufw: [{ rule: 'allow', port: '22' }],
  unarchive: [{ src: '$DIR/x.tar', dest: '$DIR/d', remote_src: true }],
  uri: [{ url: 'http://127.0.0.1:1/x', timeout: 1 }],
  wait_for: [
    { path: '$DIR/f', timeout: 0 },
    { host: '127.0.0.1', port: 1, timeout: 0 },
    { port: 1, state: 'drained', exclude_hosts: ['::1'], timeout: 0 },
  ],
  wait_for_connection: [{}],
}

/** The injected command. If it runs, it leaves a marker file in the working directory, in / and in the home directory. */
const injectedCommand = 'touch pwned; touch /pwned; touch ~/pwned'

/** Strings with special meaning to shells, programs or formats. Each combines several related payloads. */
export const hostileValues = [
  `-rf ' " $(${injectedCommand}) \`${injectedCommand}\` ; ${injectedCommand} # ')`,
  `a\n${injectedCommand}\n$(${injectedCommand})\n'${injectedCommand}'\n`,
  `* ?[a-z]* %s%n%d \\ \\n \\0 ü✓\u{1f512} ~ {a,b} !x &x |x <x >x $IFS \${x:=y} \t\r`,
  '--help',
]

/** Arguments that are executed by design, and so are exempt from the injection tests. */
export const executedArguments: Readonly<Record<string, string>> = {
  'shell.cmd': 'the program itself',
  'shell.executable': 'what runs it',
  'script.executable': 'what runs the script',
  'inspect.script': 'the program itself',
  'git.ssh_opts': 'options of ssh, which name programs',
  'npm.executable': 'a program',
  'pip.executable': 'a program',
  'pip.extra_args': 'options of pip, which name programs',
  'pip.virtualenv_command': 'a program',
  'reboot.test_command': 'a program',
  'reboot.reboot_command': 'a program',
  'k3s_cluster_info.kubectl': 'a program and its arguments',
  'k3s_command.installation': 'it names the program',
  'k3s_key_check.binaries': 'the same',
  'k8s_manifest.kubectl': 'the same',
  'helm.binary_path': 'the same',
  'helm.post_renderer': 'a program',
  'helm_info.binary_path': 'a program',
  'helm_repository.binary_path': 'the same',
  'k8s_node.kubectl': 'the same',
  'k8s_wait.kubectl': 'the same',
  'kube_objects.kubectl': 'the same',
  'kube_manifest_file.kubectl': 'the same',
  'k3s_disabled_components.kubectl': 'the same',
  'kube_failed_charts.kubectl': 'the same',
  'kube_traefik_info.kubectl': 'the same',
  'kubeadm_policy_plan.kubectl': 'the same',
  'k3s_wake_pods.kubectl': 'the same',
  'kube_defragment.kubectl': 'the same',
  'kube_probe.kubectl': 'the same',
  'kube_silent_nodes.kubectl': 'the same',
  'kube_former_servers.kubectl': 'the same',
  'kube_lost_nodes.kubectl': 'the same',
  'k3s_join_token.kubectl': 'the same',
  ...Object.fromEntries([...apiReaders, ...apiWriters].map((name) => [`${name}.kubectl`, 'the same'])),
  'kube_volumes.kubectl': 'the same',
  'kubeadm_cluster_info.kubectl': 'the same',
  'kubeadm_cluster_settings.kubectl': 'the same',
  'kubeadm_leave.kubectl': 'the same',
  'kubeadm_step.installation': 'it names the programs',
  'mysql_db.dump_extra_args': 'options of the program that dumps',
  'reboot.boot_time_command': 'a shell command',
  'mysql_query.query': 'SQL',
  'postgresql_db.dump_extra_args': 'options of the program that dumps',
  'postgresql_db.target_opts': 'the same',
  'postgresql_query.query': 'SQL',
  'cron.job': 'a line that cron gives to a shell',
}

/** Whether an argument is executed by design. `validate` is a command in every module that has it. */
export const isExecutedArgument = (module: AnyModule, name: string) =>
  name === 'validate' || Object.hasOwn(executedArguments, `${module.name}.${name}`)

export interface HostileArguments {
  readonly module: AnyModule
  readonly argument: string
  readonly args: Readonly<Record<string, unknown>>
  /** The hostile value that `args` contains. */
  readonly value: string
}

/** Returns the forms in which an argument can contain a string: directly, in a list, in a mapping, or in one field. */
function formsOf({ type, fields }: ArgumentDoc, text: string, baseValue: unknown): unknown[] {
  const isList = type.startsWith('list of')
  const wrapIfList = (forms: unknown[]) => (isList ? forms.map((form) => [form]) : forms)
  if (type.endsWith('anything')) return [text, [text], { x: text, [text]: text }]
  if (!type.endsWith('mapping')) return wrapIfList([text])
  const others = (Array.isArray(baseValue) ? baseValue[0] : baseValue) as Record<string, unknown> | undefined
  const inFields = (fields ?? []).flatMap((field) =>
    formsOf(field, text, others?.[field.name]).map((form) => ({ ...others, [field.name]: form })),
  )
  return wrapIfList([
    ...inFields,
    { ...others, x: text },
    { ...others, x: { [text]: text } },
    { ...others, [text]: text },
  ])
}

/** Returns argument sets in which one argument at a time is replaced by a string. Includes non-string arguments. */
export function argumentsWith(
  module: AnyModule,
  valuesFor: (argument: string) => readonly string[],
): { readonly argument: string; readonly args: Readonly<Record<string, unknown>> }[] {
  const baseArgSets = (validArgsByModule[module.name] ?? [{ name: 'x' }]) as readonly Readonly<
    Record<string, unknown>
  >[]
  return argumentsOf(module).flatMap((row) =>
    baseArgSets.flatMap((base) =>
      valuesFor(row.name).flatMap((text) =>
        formsOf(row, text, base[row.name]).map((form) => ({
          argument: row.name,
          args: { ...base, [row.name]: form },
        })),
      ),
    ),
  )
}

/** Returns an argument set for each argument that accepts the value, both bare and as a path in the case's directory. */
export function hostileArguments(module: AnyModule, value: string): HostileArguments[] {
  // Files from fetch must stay inside the case's directory on the controller.
  const pathPrefixes = (name: string) =>
    module.name === 'fetch' && name === 'dest' ? ['$CONTROLLER/'] : ['', '$DIR/']
  return argumentsWith(module, (name) => pathPrefixes(name).map((prefix) => prefix + value))
    .filter(
      ({ argument, args }) =>
        !isExecutedArgument(module, argument) && invalidArgumentNames(module, args) === undefined,
    )
    .map(({ argument, args }) => ({ module, argument, args, value }))
}

/** Returns the names of the arguments that fail validation, or undefined if all are valid. */
export function invalidArgumentNames(module: AnyModule, args: object): readonly unknown[] | undefined {
  return module.args.safeParse(expandArgs(args)).error?.issues.map(({ path }) => path[0])
}

const expandArgs = (args: object): object =>
  expandPlaceholders(args, { dir: '/dir', controllerDir: '/controller', host: { name: 'host' } })

/** Returns every module with each of its valid base argument sets. */
export const validArguments = (): { module: AnyModule; args: object }[] =>
  Object.values(modules).flatMap((module) =>
    (validArgsByModule[module.name] ?? [{ name: 'x' }]).map((args) => ({ module, args: expandArgs(args) })),
  )
