import { z } from 'zod'
import { bool, path } from '../kit/schema.js'
import { withoutEffect } from '../kit/without-effect.js'
import { canonicalState, commonArgs, rpmIds as ids, packageModuleOf, rpmList } from './lib/args.js'
import { defaultSpec, type PackageSpec } from './lib/wanted.js'

const args = z
  .strictObject({
    name: rpmList
      .optional()
      .describe(
        'Package names, or paths or URLs of rpm files. `name=version` and `name-version` select a version. `*` with ' +
          '`latest` upgrades everything.',
      ),
    pkg: rpmList.optional().describe('Alias of `name`.'),
    ...commonArgs,
    enablerepo: ids.default([]).describe('Repositories to enable for this task.'),
    disablerepo: ids.default([]).describe('Repositories to disable for this task.'),
    exclude: ids.default([]).describe('Packages to exclude.'),
    disable_excludes: z
      .string()
      .regex(/^[A-Za-z0-9._-]+$/)
      .optional()
      .describe('Ignore configured excludes: `all`, `main` or a repository ID.'),
    disable_gpg_check: bool.default(false).describe('Install packages without a valid signature.'),
    disable_plugin: ids.default([]),
    enable_plugin: ids.default([]),
    install_weak_deps: bool.default(true).describe('Install weak dependencies.'),
    allowerasing: bool.default(false).describe('Remove installed packages that conflict.'),
    allow_downgrade: bool.default(false),
    nobest: bool.default(false).describe('Accept older versions if the newest cannot be installed.'),
    skip_broken: bool.default(false).describe('Skip packages that cannot be installed.'),
    security: bool.default(false).describe('With `latest`: install security updates only.'),
    bugfix: bool.default(false).describe('With `latest`: install bug-fix updates only.'),
    update_only: bool.default(false).describe('Upgrade installed packages only; install nothing new.'),
    autoremove: bool
      .default(false)
      .describe(
        'Remove dependencies that are no longer needed: of the packages, or without `name` all of them.',
      ),
    sslverify: bool.default(true).describe('Verify the TLS certificates of repositories.'),
    conf_file: path.optional().describe('Configuration file for dnf.'),
    releasever: z
      .union([z.string().regex(/^[A-Za-z0-9._-]+$/, 'is not a release'), z.number().transform(String)])
      .optional()
      .describe('Distribution release to install from.'),
    cacheonly: bool.default(false).describe('Use cached metadata only.'),
    ...withoutEffect('install_repoquery', 'use_backend'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg].filter((v) => v !== undefined)
    if (names.length > 1 || (names.length === 0 && !value.update_cache && !value.autoremove))
      context.addIssue({ code: 'custom', message: 'name is required' })
  })

type Args = z.output<typeof args>

function specOf(args: Args): PackageSpec {
  const each = (option: string, values: readonly string[]) => values.map((value) => `--${option}=${value}`)
  const repositories = [
    ...(args.conf_file ? [`--config=${args.conf_file}`] : []),
    ...(args.releasever ? [`--releasever=${args.releasever}`] : []),
    ...each('disablerepo', args.disablerepo),
    ...each('enablerepo', args.enablerepo),
    ...each('exclude', args.exclude),
    ...(args.disable_excludes ? [`--setopt=disable_excludes=${args.disable_excludes}`] : []),
    ...each('disableplugin', args.disable_plugin),
    ...each('enableplugin', args.enable_plugin),
    ...(args.sslverify ? [] : ['--setopt=sslverify=False']),
    ...(args.security ? ['--security'] : []),
    ...(args.bugfix ? ['--bugfix'] : []),
  ]
  return {
    ...defaultSpec,
    ...args,
    use: 'dnf',
    names: args.name ?? args.pkg ?? [],
    state: canonicalState(args.state),
    only_upgrade: args.update_only,
    options: [
      ...repositories,
      ...(args.disable_gpg_check ? ['--nogpgcheck'] : []),
      ...(args.install_weak_deps ? [] : ['--setopt=install_weak_deps=False']),
      ...(args.allowerasing ? ['--allowerasing'] : []),
      ...(args.nobest ? ['--nobest'] : []),
      ...(args.skip_broken ? ['--skip-broken'] : []),
      ...(args.cacheonly ? ['--cacheonly'] : []),
      ...(args.autoremove ? ['--setopt=clean_requirements_on_remove=True'] : []),
    ],
    probeOptions: repositories,
  }
}

/** Manages packages on Fedora, RHEL and their derivatives. */
export const dnf = packageModuleOf({
  name: 'dnf',
  doc: {
    summary: 'Manage packages with dnf or yum',
    description:
      'For Fedora, RHEL and derivatives, with dnf 4, dnf5 or yum. `latest` compares with the cached metadata; use ' +
      '`update_cache` to refresh it. Groups (`@name`) are not supported.',
    examples: [
      '- name: Install the packages that k3s needs\n  dnf: { name: [container-selinux, iptables], state: present }',
      '- name: Install from a disabled repository\n  dnf: { name: k3s-selinux, enablerepo: rancher-k3s-common-stable }',
      '- name: Upgrade all packages\n  dnf: { name: "*", state: latest, update_cache: true, exclude: [kernel*] }',
    ],
  },
  args,
  aliases: { 'expire-cache': 'update_cache', validate_certs: 'sslverify' },
  spec: specOf,
})
