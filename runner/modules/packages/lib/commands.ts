import { isAnsibleTask } from '../../kit/ansible-task.js'
import { ModuleFailure } from '../../kit/module.js'
import { yesNo } from '../../kit/script.js'
import { bareName, type Commands, type PackageChanges, type PackageSpec, requestedVersion } from './wanted.js'

/** Returns the command lines for the host's package manager. */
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

/** As in Ansible, a plain upgrade also installs the new dependencies of upgraded packages. */
export const aptUpgrade = (verb: string): string[] =>
  verb === 'upgrade' ? ['--with-new-pkgs', verb] : [verb]

function apt(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  // The apply script waits for the lock itself, because apt waits for only one of its locks and restarts the wait per command.
  const tool = ['apt-get', '-y', '-q', '-o', 'DPkg::Lock::Timeout=0']
  const dpkg = spec.dpkg_options.split(',').map((option) => `--${option}`)
  const dpkgOptions = dpkg.flatMap((option) => ['-o', `Dpkg::Options::=${option}`])
  const recommends = spec.install_recommends
  const options = [
    ...when(recommends !== undefined, `--${recommends ? '' : 'no-'}install-recommends`),
    ...when(spec.allow_downgrade, '--allow-downgrades'),
    ...when(spec.only_upgrade, '--only-upgrade'),
    ...when(spec.autoremove, '--auto-remove'),
    ...spec.options,
  ]
  const run = (...words: readonly string[]) => [...tool, ...dpkgOptions, ...options, ...words]
  const verb = spec.state === 'absent' ? (spec.purge ? 'purge' : 'remove') : 'install'
  const bulkVerb = spec.upgrade ?? (spec.buildDep ? 'build-dep' : 'autoremove')
  const buildDepArgs = spec.buildDep ? ['--', ...spec.names] : []
  const clean = spec.clean ? [[...tool, spec.clean]] : []
  const wrapper =
    spec.deb && isAnsibleTask(spec) ? ['with_dependencies', spec.deb, yesNo(recommends ?? false)] : []
  return {
    update: [...tool, 'update'],
    main: [
      ...(isAnsibleTask(spec) ? clean : []),
      ...when(names.length > 0, 'x').map(() => [...wrapper, ...run(verb, '--', ...names)]),
      ...when(pending, 'x').map(() =>
        run(...aptUpgrade(bulkVerb), ...when(spec.purge, '--purge'), ...buildDepArgs),
      ),
      ...(isAnsibleTask(spec) ? [] : clean),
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

/** Converts `name=version` to dnf's `name-version`, which also matches a partial version. */
const rpmName = (name: string) => {
  const version = requestedVersion(name)
  return version === undefined ? name : `${bareName(name)}-${version}`
}

/** The options that dnf5 accepts only for install and upgrade commands, and only after the command name. */
const installOnlyOption = /^--(?:allowerasing|skip-broken|nobest|security|bugfix)$/

function dnf(spec: PackageSpec, { manager, names, pending }: PackageChanges): Commands {
  // Old yum lacks exit_on_lock. Its lock message is still detected through `lockPattern`.
  const tool = [manager, '-y', ...when(manager === 'dnf', '--setopt=exit_on_lock=True')]
  // `--skip-broken` is translated to `strict=0`, which works for install and upgrade in both dnf 4 and dnf5.
  const { repositories = [] } = spec
  const mainOptions = [...spec.options, ...repositories].map((one) =>
    one === '--skip-broken' && manager === 'dnf' ? '--setopt=strict=0' : one,
  )
  const fetchOptions = [...spec.probeOptions, ...repositories].filter((one) => !installOnlyOption.test(one))
  const packages = names.map(rpmName)
  const verb =
    spec.state === 'absent'
      ? 'remove'
      : spec.only_upgrade || spec.upgrade !== undefined
        ? 'upgrade'
        : 'install'
  const repoPackages = names.filter((name) => !name.endsWith('.rpm'))
  const upgradeCommands =
    spec.state === 'latest' && verb === 'install' && repoPackages.length > 0
      ? [['upgrade', '--', ...repoPackages.map(rpmName)]]
      : []
  const install = names.length > 0 ? [[verb, '--', ...packages]] : []
  const downgradeCommands =
    spec.allow_downgrade && manager === 'yum' ? [['downgrade', '--', ...packages]] : []
  return {
    update: [...tool, 'makecache', ...when(manager === 'dnf', '--refresh'), ...fetchOptions],
    main: [
      ...install,
      ...(names.length > 0 ? [...upgradeCommands, ...downgradeCommands] : []),
      ...(pending ? [[spec.upgrade ?? 'autoremove']] : []),
    ].map(([command = '', ...words]) => [
      ...tool,
      command,
      ...(/remove$/.test(command) ? mainOptions.filter((one) => !installOnlyOption.test(one)) : mainOptions),
      ...words,
    ]),
    locked:
      '[Ll]ock.*held by\\|currently locked\\|transaction lock\\|Waiting for process\\|Existing lock\\|already running',
  }
}

function zypper(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  const tool = ['zypper', '--non-interactive', ...spec.probeOptions]
  const verb = spec.state === 'absent' ? 'remove' : spec.only_upgrade ? 'update' : 'install'
  const upgradeVerb = spec.upgrade === 'dist-upgrade' ? 'dist-upgrade' : 'update'
  const verbOptions =
    spec.state === 'absent'
      ? when(spec.autoremove, '--clean-deps')
      : ['--auto-agree-with-licenses', ...spec.options]
  const downgradeOptions = when(spec.allow_downgrade && verb === 'install', '--oldpackage')
  return {
    update: [...tool, 'refresh'],
    main: [
      ...(names.length > 0 ? [[...tool, verb, ...verbOptions, ...downgradeOptions, '--', ...names]] : []),
      ...(pending ? [[...tool, upgradeVerb, ...verbOptions]] : []),
    ],
    locked: 'System management is locked',
    // These codes mean success with a notice: a reboot is needed, zypper itself was upgraded, or a repository was skipped.
    fine: [102, 103, 106],
    environment: { ZYPP_LOCK_TIMEOUT: '0' },
  }
}

function pacman(spec: PackageSpec, { names, pending }: PackageChanges): Commands {
  const versioned = names.find((name) => requestedVersion(name) !== undefined)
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
