import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { bool, int, name, path } from '../kit/schema.js'
import { withoutEffect } from '../kit/without-effect.js'
import { commonArgs, nameArgs, packageModuleOf } from './lib/args.js'
import { defaultSpec, type PackageSpec } from './lib/wanted.js'

const verbs = {
  no: undefined,
  yes: 'upgrade',
  safe: 'upgrade',
  full: 'dist-upgrade',
  dist: 'dist-upgrade',
} as const

const args = z
  .strictObject({
    ...nameArgs,
    ...commonArgs,
    state: z
      .enum(['present', 'installed', 'latest', 'absent', 'removed', 'build-dep', 'fixed'])
      .default('present')
      .describe('`build-dep` installs the build dependencies. `fixed` also repairs broken dependencies.'),
    cache_valid_time: int
      .optional()
      .describe(
        'Maximum age of the package lists, in seconds (default 3600; in Jinja 0). Implies `update_cache`.',
      ),
    update_cache_retries: int
      .default(5)
      .describe('Number of retries if the package lists cannot be fetched.'),
    update_cache_retry_max_delay: int.default(12).describe('Maximum delay between retries, in seconds.'),
    upgrade: z
      .union([z.enum(['no', 'yes', 'safe', 'full', 'dist']), bool.transform((v) => (v ? 'yes' : 'no'))])
      .default('no')
      .describe('Upgrade all packages. `yes` and `safe` never remove packages; `full` and `dist` may.'),
    deb: path.optional().describe('Path of a .deb file on the host.'),
    default_release: name
      .refine((v) => /^[A-Za-z0-9][A-Za-z0-9=*./_-]*$/.test(v), 'is not the name of a release')
      .optional()
      .describe('Release to prefer, such as `bookworm-backports`.'),
    install_recommends: bool
      .optional()
      .describe('Install recommended packages. Default: the configuration of the host.'),
    purge: bool.default(false).describe('Also remove configuration files.'),
    autoremove: bool.default(false).describe('Remove packages that are no longer needed.'),
    only_upgrade: bool.default(false).describe('Upgrade installed packages only; install nothing new.'),
    allow_downgrade: bool.default(false),
    allow_change_held_packages: bool.default(false),
    allow_unauthenticated: bool.default(false).describe('Install packages without a valid signature.'),
    force: bool
      .default(false)
      .describe('Set `allow_unauthenticated`, `allow_downgrade` and `allow_change_held_packages`.'),
    dpkg_options: name
      .refine((v) => /^[a-z][a-z-]*(,[a-z][a-z-]*)*$/.test(v), 'must be options of dpkg without their dashes')
      .default('force-confdef,force-confold')
      .describe('Options for dpkg, which decide about modified configuration files.'),
    clean: bool.default(false).describe('Remove all downloaded package files.'),
    autoclean: bool.default(false).describe('Remove downloaded package files that are no longer available.'),
    fail_on_autoremove: bool
      .default(false)
      .describe('Fail if an installation or upgrade would remove other packages.'),
    policy_rc_d: int
      .refine((v) => v >= 0 && v < 256, 'must be an exit code')
      .optional()
      .describe('Exit code of policy-rc.d during the task. `101` keeps packages from starting services.'),
    ...withoutEffect('force_apt_get', 'auto_install_module_deps'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg, value.package].filter((v) => v !== undefined)
    const { update_cache, cache_valid_time, upgrade, autoremove, clean, autoclean, state } = value
    const updatesCache = update_cache || cache_valid_time !== undefined
    const isSystemWide =
      updatesCache || upgrade !== 'no' || autoremove || clean || autoclean || state === 'fixed'
    if (names.length > 1 || (names.length === 0 && !isSystemWide && value.deb === undefined))
      context.addIssue({ code: 'custom', message: 'name is required' })
    if (value.deb !== undefined && (upgrade !== 'no' || ['absent', 'removed', 'build-dep'].includes(state)))
      context.addIssue({
        code: 'custom',
        message: `only installs: it cannot be used with ${upgrade === 'no' ? `state: ${state}` : 'upgrade'}`,
        path: ['deb'],
      })
    if (names.length > 0 && value.deb !== undefined)
      context.addIssue({ code: 'custom', message: 'cannot be used together with name', path: ['deb'] })
    if (names.length > 0 && value.upgrade !== 'no')
      context.addIssue({ code: 'custom', message: 'cannot be used together with name', path: ['upgrade'] })
  })

type Args = z.output<typeof args>

function specOf(args: Args): PackageSpec {
  const release = args.default_release ? ['-o', `APT::Default-Release=${args.default_release}`] : []
  const { state, force } = args
  const names = args.name ?? args.pkg ?? args.package ?? []
  const fixesBroken = state === 'fixed' && names.length === 0 && args.deb === undefined
  const baseState =
    state === 'absent' || state === 'removed' ? 'absent' : state === 'latest' ? 'latest' : 'present'
  return {
    ...defaultSpec,
    ...args,
    use: 'apt',
    names,
    state: baseState,
    buildDep: state === 'build-dep',
    upgrade: fixesBroken ? 'install' : verbs[args.upgrade],
    update_cache:
      args.update_cache ||
      (isAnsibleTask(args) ? Boolean(args.cache_valid_time) : args.cache_valid_time !== undefined),
    cache_valid_time: args.cache_valid_time ?? defaultSpec.cache_valid_time,
    allow_downgrade: args.allow_downgrade || force,
    // Ansible always installs a package file, and what it recommends only on request.
    only_upgrade: args.only_upgrade && !(args.deb && isAnsibleTask(args)),
    install_recommends: args.install_recommends ?? (args.deb && isAnsibleTask(args) ? false : undefined),
    clean: args.clean ? 'clean' : args.autoclean ? 'autoclean' : undefined,
    policy: args.policy_rc_d === undefined ? '' : `${args.policy_rc_d}`,
    options: [
      ...release,
      ...(state === 'fixed' ? ['--fix-broken'] : []),
      ...(args.allow_change_held_packages || force ? ['--allow-change-held-packages'] : []),
      ...(args.allow_unauthenticated || force ? ['--allow-unauthenticated'] : []),
      ...(args.fail_on_autoremove && state !== 'absent' ? ['--no-remove'] : []),
    ],
    probeOptions: release,
  }
}

/** Manages packages on Debian and its derivatives. */
export const apt = packageModuleOf({
  name: 'apt',
  doc: {
    summary: 'Manage packages with apt',
    description:
      'For Debian and Ubuntu. `package` works on all distributions; this module adds the options of apt.',
    examples: [
      '- name: Upgrade all packages\n  apt: { upgrade: dist, update_cache: true }',
      '- name: Install from backports\n  apt: { name: golang-go, default_release: bookworm-backports }',
      '- name: Install a local package\n  apt: { deb: /opt/agent_1.2_amd64.deb }',
    ],
  },
  args,
  aliases: {
    'update-cache': 'update_cache',
    'default-release': 'default_release',
    'install-recommends': 'install_recommends',
    'allow-unauthenticated': 'allow_unauthenticated',
    'allow-downgrade': 'allow_downgrade',
    allow_downgrades: 'allow_downgrade',
    'allow-downgrades': 'allow_downgrade',
  },
  spec: specOf,
})
