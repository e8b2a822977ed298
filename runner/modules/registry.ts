import { asyncStatus } from './commands/async-status.js'
import { command } from './commands/command.js'
import { inspect } from './commands/inspect.js'
import { make } from './commands/make.js'
import { runScript } from './commands/script.js'
import { shell } from './commands/shell.js'
import { mysqlDb } from './databases/mysql-db.js'
import { mysqlQuery } from './databases/mysql-query.js'
import { mysqlUser } from './databases/mysql-user.js'
import { mysqlVariables } from './databases/mysql-variables.js'
import { postgresqlDb } from './databases/postgresql-db.js'
import { postgresqlExt } from './databases/postgresql-ext.js'
import { postgresqlPrivs } from './databases/postgresql-privs.js'
import { postgresqlQuery } from './databases/postgresql-query.js'
import { postgresqlUser } from './databases/postgresql-user.js'
import { filesystem } from './disks/filesystem.js'
import { parted } from './disks/parted.js'
import { getent } from './facts/getent.js'
import { packageFacts } from './facts/package-facts.js'
import { serviceFacts } from './facts/service-facts.js'
import { setup } from './facts/setup.js'
import { assemble } from './files/assemble.js'
import { blockinfile } from './files/blockinfile.js'
import { copy } from './files/copy.js'
import { fetch } from './files/fetch.js'
import { file } from './files/file.js'
import { find } from './files/find.js'
import { getUrl } from './files/get-url.js'
import { git } from './files/git.js'
import { htpasswd } from './files/htpasswd.js'
import { iniFile } from './files/ini-file.js'
import { lineinfile } from './files/lineinfile.js'
import { replace } from './files/replace.js'
import { slurp } from './files/slurp.js'
import { stat } from './files/stat.js'
import { synchronize } from './files/synchronize.js'
import { tempfile } from './files/tempfile.js'
import { template } from './files/template.js'
import { unarchive } from './files/unarchive.js'
import { firewalld } from './firewall/firewalld.js'
import { iptables } from './firewall/iptables.js'
import { nftables } from './firewall/nftables.js'
import { ufw } from './firewall/ufw.js'
import type { AnyModule } from './kit/module.js'
import { ping } from './network/ping.js'
import { uri } from './network/uri.js'
import { waitFor } from './network/wait-for.js'
import { waitForConnection } from './network/wait-for-connection.js'
import { apk } from './packages/apk.js'
import { apt } from './packages/apt.js'
import { aptKey } from './packages/apt-key.js'
import { aptRepository } from './packages/apt-repository.js'
import { deb822Repository } from './packages/deb822-repository.js'
import { debconf } from './packages/debconf.js'
import { dnf } from './packages/dnf.js'
import { dpkgSelections } from './packages/dpkg-selections.js'
import { npm } from './packages/npm.js'
import { packageModule } from './packages/package.js'
import { pacman } from './packages/pacman.js'
import { pip } from './packages/pip.js'
import { rpmKey } from './packages/rpm-key.js'
import { yumRepository } from './packages/yum-repository.js'
import { zypper } from './packages/zypper.js'
import { zypperRepository } from './packages/zypper-repository.js'
import { service } from './services/service.js'
import { systemd } from './services/systemd.js'
import { alternatives } from './system/alternatives.js'
import { authorizedKey } from './system/authorized-key.js'
import { capabilities } from './system/capabilities.js'
import { cron } from './system/cron.js'
import { group } from './system/group.js'
import { hostLock } from './system/host-lock.js'
import { hostname } from './system/hostname.js'
import { knownHosts } from './system/known-hosts.js'
import { localeGen } from './system/locale-gen.js'
import { modprobe } from './system/modprobe.js'
import { mount } from './system/mount.js'
import { opensshKeypair } from './system/openssh-keypair.js'
import { opensslDhparam } from './system/openssl-dhparam.js'
import { pamLimits } from './system/pam-limits.js'
import { pamd } from './system/pamd.js'
import { reboot } from './system/reboot.js'
import { seboolean } from './system/seboolean.js'
import { selinux } from './system/selinux.js'
import { seport } from './system/seport.js'
import { swap } from './system/swap.js'
import { sysctl } from './system/sysctl.js'
import { timezone } from './system/timezone.js'
import { user } from './system/user.js'

/** Every module that acts on a host. The control modules (debug, assert, …) are in control/. */
export const modules: Readonly<Record<string, AnyModule>> = {
  command,
  copy,
  file,
  lineinfile,
  blockinfile,
  find,
  package: packageModule,
  systemd,
  ufw,
  firewalld,
  uri,
  get_url: getUrl,
  wait_for: waitFor,
  ping,
  script: runScript,
  inspect,
  synchronize,
  sysctl,
  modprobe,
  user,
  group,
  setup,
  package_facts: packageFacts,
  service_facts: serviceFacts,
  getent,
  shell,
  slurp,
  stat,
  template,
  replace,
  ini_file: iniFile,
  assemble,
  tempfile,
  fetch,
  unarchive,
  host_lock: hostLock,
  known_hosts: knownHosts,
  alternatives,
  async_status: asyncStatus,
  authorized_key: authorizedKey,
  cron,
  hostname,
  mount,
  reboot,
  timezone,
  wait_for_connection: waitForConnection,
  apt,
  dnf,
  zypper,
  pacman,
  apk,
  service,
  nftables,
  swap,
  filesystem,
  parted,
  apt_repository: aptRepository,
  deb822_repository: deb822Repository,
  yum_repository: yumRepository,
  rpm_key: rpmKey,
  selinux,
  pam_limits: pamLimits,
  pamd,
  locale_gen: localeGen,
  openssh_keypair: opensshKeypair,
  capabilities,
  seboolean,
  seport,
  make,
  git,
  iptables,
  pip,
  apt_key: aptKey,
  debconf,
  dpkg_selections: dpkgSelections,
  npm,
  zypper_repository: zypperRepository,
  openssl_dhparam: opensslDhparam,
  htpasswd,
  mysql_db: mysqlDb,
  mysql_query: mysqlQuery,
  mysql_user: mysqlUser,
  mysql_variables: mysqlVariables,
  postgresql_db: postgresqlDb,
  postgresql_ext: postgresqlExt,
  postgresql_privs: postgresqlPrivs,
  postgresql_query: postgresqlQuery,
  postgresql_user: postgresqlUser,
}

/** Maps Ansible's alternative module names to the canonical ones. */
export const moduleAliases: Readonly<Record<string, string>> = {
  raw: 'shell',
  gather_facts: 'setup',
  systemd_service: 'systemd',
  yum: 'dnf',
  dnf5: 'dnf',
}

const collections =
  /^(ansible\.(builtin|legacy|posix)|community\.(general|crypto|mysql|postgresql)|ansible\.mysql|kubernetes\.core|community\.kubernetes)\./

/** Strips the collection prefix and resolves aliases, so that `ansible.builtin.yum` becomes `dnf`. */
export function canonicalName(name: string): string {
  const short = name.replace(collections, '')
  return Object.hasOwn(moduleAliases, short) ? moduleAliases[short]! : short
}

/** Finds a built-in module by its name, alias or fully qualified name. */
export function findModule(name: string): AnyModule | undefined {
  const canonical = canonicalName(name)
  return Object.hasOwn(modules, canonical) ? modules[canonical] : undefined
}
