/**
 * Fallback descriptions for arguments whose schema has none. These apply to all modules, and `byModule` overrides them.
 * Repository options are described as in the package managers' manuals.
 */
const commonDescriptions: Readonly<Record<string, string>> = {
  allow_downgrade: 'Allow installing an older version than the installed one.',
  allow_change_held_packages: 'Change packages that are on hold.',
  body: 'Request body. Mappings and lists are encoded as `body_format` says.',
  configfile: 'Path of the SELinux configuration file.',
  connect_timeout: 'Time limit of one connection attempt, in seconds.',
  disable_plugin: 'Plugins to disable for this task.',
  enable_plugin: 'Plugins to enable for this task.',
  fstab: 'Path of the fstab file.',
  gid: 'Group ID.',
  group: 'Group: a group name or ID.',
  headers: 'HTTP headers to send.',
  mode: 'File mode, octal or symbolic.',
  name: 'Name.',
  owner: 'Owner: a user name or ID.',
  password: 'Password for HTTP basic authentication.',
  port: 'TCP port.',
  proxy: 'URL of an HTTP proxy.',
  state: '`present` creates or updates it, `absent` removes it.',
  uid: 'User ID.',
  url_password: 'Password for HTTP basic authentication.',
  url_username: 'User name for HTTP basic authentication.',
  username: 'User name for HTTP basic authentication.',
  validate_certs: 'Verify the TLS certificate of the server.',
}

const packages =
  '`present` (or `installed`): install it. `latest`: install or upgrade it. `absent` (or `removed`): remove it.'
const units =
  '`started` and `stopped` act only if needed. `restarted` and `reloaded` always restart or reload it.'
const ufwProtocol = 'Protocol.'

const byModule: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  alternatives: { name: 'Name of the group of alternatives, such as `editor`.' },
  apk: { state: packages },
  blockinfile: {
    marker_begin: 'Text for `{mark}` in the first marker.',
    marker_end: 'Text for `{mark}` in the last marker.',
  },
  cron: {
    minute: 'Minute, as in crontab(5).',
    hour: 'Hour, as in crontab(5).',
    day: 'Day of the month, as in crontab(5).',
    month: 'Month, as in crontab(5).',
    weekday: 'Day of the week, as in crontab(5).',
    special_time: 'Predefined schedule, instead of the time fields.',
  },
  deb822_repository: {
    enabled: 'Use the repository.',
    uris: 'URLs of the repository.',
    components: 'Components, such as `main`.',
    architectures: 'Architectures to download packages for.',
    languages: 'Languages of package descriptions to download.',
    targets: 'Index files to download.',
    allow_insecure: 'Accept a repository without a signature.',
    allow_weak: 'Accept weak signatures.',
    allow_downgrade_to_insecure: 'Accept a repository that has lost its signature.',
    by_hash: 'Download index files by their hash.',
    check_date: 'Reject metadata with a date in the future.',
    check_valid_until: 'Reject expired metadata.',
    pdiffs: 'Download differences of index files.',
  },
  dnf: { state: packages },
  fetch: { flat: 'Save the file as `dest`, without directories for host and path.' },
  find: { file_type: 'Type of files to find.' },
  firewalld: {
    service: 'Service, as defined by firewalld.',
    source: 'Source address or network.',
    interface: 'Network interface.',
    protocol: 'IP protocol.',
    source_port: 'Source port or port range with protocol.',
    icmp_block: 'ICMP type to block.',
    masquerade: 'Masquerade forwarded traffic.',
  },
  ini_file: { value: 'Value of the option.', state: '`present` sets the option, `absent` removes it.' },
  lineinfile: { state: '`present` adds or replaces the line, `absent` removes it.' },
  modprobe: { name: 'Name of the module.', state: '`present` loads the module, `absent` unloads it.' },
  mount: {
    fstype: 'Type of the file system.',
    dump: 'Field `dump` of fstab.',
    passno: 'Field `passno` of fstab: order of file system checks.',
  },
  package: { state: packages },
  pacman: { state: packages },
  selinux: { state: 'SELinux mode.' },
  service: { state: units },
  systemd: { state: units },
  sysctl: { name: 'Name of the setting, such as `net.ipv4.ip_forward`.', value: 'Value of the setting.' },
  tempfile: { state: 'Type to create.' },
  ufw: {
    rule: 'Action of the rule.',
    proto: ufwProtocol,
    protocol: 'Alias of `proto`.',
    direction: 'Direction of the traffic.',
    interface: 'Network interface.',
    delete: 'Remove the rule.',
    state: '`enabled` and `disabled` also apply at boot. `reset` disables ufw and removes all rules.',
    logging: 'Log level.',
  },
  uri: { method: 'HTTP method.' },
  user: {
    name: 'User name.',
    shell: 'Login shell.',
    home: 'Home directory.',
    comment: 'Full name or comment.',
    system: 'Create a system account.',
    create_home: 'Create the home directory if it does not exist.',
    update_password: '`on_create`: set the password of new users only.',
  },
  wait_for: { port: 'Port to check.', path: 'Path to check.' },
  yum_repository: {
    reposdir: 'Directory of repository files.',
    baseurl: 'URLs of the repository.',
    mirrorlist: 'URL of a list of mirrors.',
    metalink: 'URL of a metalink file.',
    enabled: 'Use the repository.',
    exclude: 'Packages to exclude.',
    includepkgs: 'Only packages that are installed from this repository.',
  },
  zypper: { state: `${packages} \`dist-upgrade\`: upgrade the distribution.` },
}

export function defaultDescription(module: string, argument: string): string {
  const override = byModule[module]?.[argument]
  if (override !== undefined) return override
  if (module === 'yum_repository' && commonDescriptions[argument] === undefined)
    return 'See the option in yum.conf(5).'
  return commonDescriptions[argument] ?? ''
}
