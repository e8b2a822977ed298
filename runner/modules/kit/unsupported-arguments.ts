/** Maps each unsupported argument of a module to the reason or an alternative. */
type Unsupported = Readonly<Record<string, string>>

const chattr = 'use `command: chattr`'
const writeArguments: Unsupported = { attributes: chattr, attr: chattr }
const kerberos = { use_gssapi: 'use `command: curl --negotiate`' }
const downloadArguments: Unsupported = {
  ...kerberos,
  ciphers: 'the defaults of curl or wget apply',
  decompress: 'use `unarchive`',
  use_netrc: 'use `url_username` and `url_password`',
}
const cronOrderReason = 'variables are always placed above the jobs'
const chroot = 'use `command`'
const noRsync = 'rsync is not used'
const sysv = 'only systemd and OpenRC are supported'
const solaris = 'Solaris only'
const socketLoginReason = 'omit `login_user` and `login_password`: root logs in over the socket'
const libpq: Unsupported = { connect_params: 'set variables of libpq, such as PGAPPNAME, in `environment`' }
const basicAuth = 'Kubernetes has no passwords since 1.19; use `api_key` or `kubeconfig`'
const proxy = 'set HTTPS_PROXY and NO_PROXY in `environment`'
const cluster: Unsupported = {
  username: basicAuth,
  password: basicAuth,
  proxy,
  no_proxy: proxy,
  proxy_headers: proxy,
}

/**
 * The arguments that Ansible supports and tsplay does not, by module. Any other unknown argument is reported as a typo.
 * test/slow/modules/ansible.test.ts checks this table against ansible-core.
 */
export const unsupportedArguments: Readonly<Record<string, Unsupported>> = {
  apt_repository: { codename: 'for PPAs only; write the whole line' },
  assemble: writeArguments,
  blockinfile: { ...writeArguments, encoding: 'text is UTF-8; other bytes are kept' },
  copy: writeArguments,
  cron: { insertafter: cronOrderReason, insertbefore: cronOrderReason },
  deb822_repository: {
    date_max_future: 'use `copy` for the file in sources.list.d',
    exclude: 'use `copy` for the file in sources.list.d',
    include: 'use `copy` for the file in sources.list.d',
    install_python_debian: 'hosts need no Python',
    inrelease_path: 'use `copy` for the file in sources.list.d',
  },
  dnf: {
    best: 'use `nobest`, its opposite',
    auto_install_module_deps: 'hosts need no Python',
    list: 'use `package_facts`, or `command: dnf list`',
    installroot: chroot,
    download_only: 'use `command: dnf download`',
    download_dir: 'use `command: dnf download`',
  },
  file: writeArguments,
  get_url: {
    ...writeArguments,
    ...downloadArguments,
  },
  git: {
    archive: 'use `command: git archive`',
    archive_prefix: 'use `command: git archive`',
    executable: 'the git in the PATH is used',
    gpg_allowlist: 'use `verify_commit` with a keyring that has only these keys',
    gpg_whitelist: 'use `verify_commit` with a keyring that has only these keys',
    separate_git_dir: 'use `command: git init --separate-git-dir`',
    track_submodules: 'submodules are at the commits that the repository names',
  },
  k8s: cluster,
  k8s_drain: cluster,
  k8s_info: cluster,
  k8s_scale: cluster,
  lineinfile: {
    ...writeArguments,
    others: 'omit it',
    encoding: 'text is UTF-8; other bytes are kept',
  },
  mysql_db: {
    check_implicit_admin: socketLoginReason,
    config_overrides_defaults: 'write host and port in the task',
    restrict_config_file: 'use `config_file`',
    unsafe_login_password: 'passwords are never part of a command',
    use_shell: 'not needed',
    pipefail: 'not needed',
    master_data: 'use `dump_extra_args`',
    chdir: 'write the whole path in `target`',
    sql_log_bin: 'use `mysql_query`',
  },
  mysql_user: {
    check_implicit_admin: socketLoginReason,
    attributes: 'use `mysql_query`',
    force_context: 'not needed',
    locked: 'use `mysql_query`',
    password_expire: 'use `mysql_query`',
    password_expire_interval: 'use `mysql_query`',
    resource_limits: 'use `mysql_query`',
    salt: 'the server chooses the salt',
    session_vars: 'use `mysql_query`',
  },
  pacman: { executable: 'helpers for the AUR are not supported; use `command`' },
  postgresql_db: {
    ...libpq,
    icu_locale: 'use `postgresql_query`',
    locale_provider: 'use `postgresql_query`',
  },
  postgresql_ext: libpq,
  postgresql_privs: libpq,
  postgresql_query: { ...libpq, encoding: 'text is UTF-8' },
  postgresql_user: {
    ...libpq,
    configuration: 'use `postgresql_query`',
    priv: 'use `postgresql_privs`',
    quote_configuration_values: 'use `postgresql_query`',
    reset_unspecified_configuration: 'use `postgresql_query`',
  },
  replace: {
    ...writeArguments,
    others: 'omit it',
    encoding: 'text is UTF-8; other bytes are kept',
  },
  service: { pattern: sysv, arguments: sysv, args: sysv },
  setup: { parallel: 'not needed' },
  slurp: { armor: 'read the field `text` of the result' },
  stat: { get_selinux_context: 'use `command: stat -c %C`' },
  synchronize: {
    existing_only: noRsync,
    link_dest: noRsync,
  },
  template: writeArguments,
  unarchive: {
    ...writeArguments,
    seuser: 'use `file` with `recurse`',
    serole: 'use `file` with `recurse`',
    setype: 'use `file` with `recurse`',
    selevel: 'use `file` with `recurse`',
  },
  uri: {
    ...writeArguments,
    ...downloadArguments,
    unix_socket: 'use `command: curl --unix-socket`',
  },
  user: {
    seuser: 'use `command: semanage login`',
    hidden: 'macOS only',
    login_class: 'BSD only',
    profile: solaris,
    authorization: solaris,
    role: solaris,
  },
  yum_repository: { ...writeArguments, async: 'removed from dnf', countme: 'use `ini_file` for this option' },
}

/** Returns the reason or alternative for an unsupported Ansible argument, or undefined for any other name. */
export function unsupportedReason(module: string, argument: string): string | undefined {
  const reasons = Object.hasOwn(unsupportedArguments, module) ? unsupportedArguments[module]! : {}
  return Object.hasOwn(reasons, argument) ? reasons[argument] : undefined
}
