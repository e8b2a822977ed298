import { ModuleFailure } from '../../kit/module.js'
import { askedVersion, bareName, type Commands, type PackageChanges, type PackageSpec } from './wanted.js'

/** The words that do the work, for the tool that the host has. */
export function commandsOf(spec: PackageSpec, work: PackageChanges): Commands {
  switch (work.manager) {
    case 'apt':
      return apt(spec, work)
    case 'dnf':
    case 'yum':
      return dnf(spec, work)
    case 'zypper':
      return zypper(spec, work)
    case 'pacman':
      return pacman(spec, work)
    case 'apk':
      return apk(spec, work)
  }
}

const when = (condition: boolean | undefined, ...words: readonly string[]) => (condition ? words : [])

/** An upgrade that removes nothing brings what the new versions need besides, as Ansible's does. */
export const aptUpgrade = (verb: string): string[] =>
  verb === 'upgrade' ? ['--with-new-pkgs', verb] : [verb]

function apt(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  // The lock is waited for by us: apt waits for one of its locks only, and each command would wait anew.
  const tool = ['apt-get', '-y', '-q', '-o', 'DPkg::Lock::Timeout=0']
  const dpkg = spec.dpkg_options.split(',').map((option) => `--${option}`)
  const kept = dpkg.flatMap((option) => ['-o', `Dpkg::Options::=${option}`])
  const recommends = spec.install_recommends
  const options = [
    ...when(recommends !== undefined, `--${recommends ? '' : 'no-'}install-recommends`),
    ...when(spec.allow_downgrade, '--allow-downgrades'),
    ...when(spec.only_upgrade, '--only-upgrade'),
    ...when(spec.autoremove, '--auto-remove'),
    ...spec.options,
  ]
  const run = (...words: readonly string[]) => [...tool, ...kept, ...options, ...words]
  const verb = spec.state === 'absent' ? (spec.purge ? 'purge' : 'remove') : 'install'
  const whole = spec.upgrade ?? (spec.buildDep ? 'build-dep' : 'autoremove')
  const subjects = spec.buildDep ? ['--', ...spec.names] : []
  return {
    update: [...tool, 'update'],
    main: [
      ...when(names.length > 0, 'x').map(() => run(verb, '--', ...names)),
      ...when(pending, 'x').map(() => run(...aptUpgrade(whole), ...when(spec.purge, '--purge'), ...subjects)),
      ...(spec.clean ? [[...tool, spec.clean]] : []),
    ],
    locked: 'Could not get lock',
    broken: 'dpkg --configure -a',
    repair: ['dpkg', ...dpkg, '--configure', '-a'],
    environment: {
      DEBIAN_FRONTEND: 'noninteractive',
      NEEDRESTART_MODE: 'l',
      APT_LISTCHANGES_FRONTEND: 'none',
    },
  }
}

/** `name=version` is `name-version` to dnf, which compares it with the parts of a version that are given. */
const rpmName = (name: string) => {
  const version = askedVersion(name)
  return version === undefined ? name : `${bareName(name)}-${version}`
}

/** Options that choose among what is installed: dnf5 knows them with those commands alone, and after their name. */
const onlyInstalls = /^--(?:allowerasing|skip-broken|nobest|security|bugfix)$/

function dnf(spec: PackageSpec, { manager, names, pending }: PackageChanges): Commands {
  // yum of old knows no setting of that kind; its lock is waited for all the same, by its message.
  const tool = [manager, '-y', ...when(manager === 'dnf', '--setopt=exit_on_lock=True')]
  // Its name for both commands in dnf 4 and dnf5.
  const { repositories = [] } = spec
  const ownOptions = [...spec.options, ...repositories].map((one) =>
    one === '--skip-broken' && manager === 'dnf' ? '--setopt=strict=0' : one,
  )
  const fetching = [...spec.probeOptions, ...repositories].filter((one) => !onlyInstalls.test(one))
  const packages = names.map(rpmName)
  const verb =
    spec.state === 'absent'
      ? 'remove'
      : spec.only_upgrade || spec.upgrade !== undefined
        ? 'upgrade'
        : 'install'
  const here = names.filter((name) => !name.endsWith('.rpm'))
  const also =
    spec.state === 'latest' && verb === 'install' && here.length > 0
      ? [['upgrade', '--', ...here.map(rpmName)]]
      : []
  const install = names.length > 0 ? [[verb, '--', ...packages]] : []
  const down = spec.allow_downgrade && manager === 'yum' ? [['downgrade', '--', ...packages]] : []
  return {
    update: [...tool, 'makecache', ...when(manager === 'dnf', '--refresh'), ...fetching],
    main: [
      ...install,
      ...(names.length > 0 ? [...also, ...down] : []),
      ...(pending ? [[spec.upgrade ?? 'autoremove']] : []),
    ].map(([command = '', ...words]) => [
      ...tool,
      command,
      ...(/remove$/.test(command) ? ownOptions.filter((one) => !onlyInstalls.test(one)) : ownOptions),
      ...words,
    ]),
    locked:
      '[Ll]ock.*held by\\|currently locked\\|transaction lock\\|Waiting for process\\|Existing lock\\|already running',
  }
}

function zypper(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  const tool = ['zypper', '--non-interactive', ...spec.probeOptions]
  const verb = spec.state === 'absent' ? 'remove' : spec.only_upgrade ? 'update' : 'install'
  const upgraded = spec.upgrade === 'dist-upgrade' ? 'dist-upgrade' : 'update'
  const own =
    spec.state === 'absent'
      ? when(spec.autoremove, '--clean-deps')
      : ['--auto-agree-with-licenses', ...spec.options]
  const down = when(spec.allow_downgrade && verb === 'install', '--oldpackage')
  return {
    update: [...tool, 'refresh'],
    main: [
      ...(names.length > 0 ? [[...tool, verb, ...own, ...down, '--', ...names]] : []),
      ...(pending ? [[...tool, upgraded, ...own]] : []),
    ],
    locked: 'System management is locked',
    // Done, but: a reboot is due, zypper itself was upgraded, a repository was passed over.
    fine: [102, 103, 106],
    environment: { ZYPP_LOCK_TIMEOUT: '0' },
  }
}

function pacman(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  const versioned = names.find((name) => askedVersion(name) !== undefined)
  if (versioned !== undefined && spec.state !== 'absent')
    throw new ModuleFailure(`pacman installs the version of its repository only: ${versioned}`)
  const tool = ['pacman', '--noconfirm', '--noprogressbar']
  const remove = ['-R', ...when(spec.autoremove, '-s'), ...when(spec.purge, '-n')]
  const verb = spec.state === 'absent' ? remove : ['-S', '--needed']
  return {
    update: [...tool, '-Sy', ...spec.probeOptions],
    main: [
      ...(names.length > 0 ? [[...tool, ...verb, ...spec.options, '--', ...names.map(bareName)]] : []),
      ...(pending ? [[...tool, '-Su', ...spec.options]] : []),
    ],
    locked: 'unable to lock database',
  }
}

function apk(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  const tool = ['apk']
  const verb =
    spec.state === 'absent'
      ? ['del', ...when(spec.purge, '--purge')]
      : ['add', ...when(spec.state === 'latest', '-u')]
  return {
    update: [...tool, 'update'],
    main: [
      ...(names.length > 0 ? [[...tool, ...verb, ...spec.options, ...names]] : []),
      ...(pending ? [[...tool, 'upgrade', ...spec.options]] : []),
    ],
    locked: 'Unable to lock database',
  }
}
