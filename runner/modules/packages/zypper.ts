import { z } from 'zod'
import { bool } from '../kit/schema.js'
import { canonicalState, commonArgs, packageModuleOf, rpmList } from './lib/args.js'
import { defaultSpec } from './lib/wanted.js'

const args = z
  .strictObject({
    name: rpmList
      .optional()
      .describe(
        'Package names or paths of rpm files. `name=version` selects a version. `*` with `latest` upgrades everything.',
      ),
    pkg: rpmList.optional().describe('Alias of `name`.'),
    ...commonArgs,
    state: z.enum(['present', 'installed', 'latest', 'absent', 'removed', 'dist-upgrade']).default('present'),
    disable_gpg_check: bool
      .default(false)
      .describe('Accept repositories and packages without a valid signature.'),
    disable_recommends: bool.default(true).describe('Do not install recommended packages.'),
    force_resolution: bool.default(false).describe('Remove installed packages that conflict.'),
    allow_vendor_change: bool
      .default(false)
      .describe('Allow replacing a package with one of another vendor.'),
    oldpackage: bool.default(false).describe('Allow downgrades.'),
    clean_deps: bool
      .default(false)
      .describe('With `absent`: also remove dependencies that are no longer needed.'),
    auto_import_keys: bool.default(false).describe('Import and trust new repository keys.'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg].filter((v) => v !== undefined)
    if (value.state === 'dist-upgrade' && names.flat().some((one) => one !== '*'))
      context.addIssue({
        code: 'custom',
        message: 'must be * with state: dist-upgrade, which upgrades all packages',
        path: ['name'],
      })
    const isSystemWide = value.update_cache || value.state === 'dist-upgrade'
    if (names.length > 1 || (names.length === 0 && !isSystemWide))
      context.addIssue({ code: 'custom', message: 'name is required' })
  })

/** Manages packages on openSUSE and SLES. */
export const zypper = packageModuleOf({
  name: 'zypper',
  doc: {
    summary: 'Manage packages with zypper',
    description: 'For SUSE and openSUSE. Repositories are refreshed only with `update_cache`.',
    examples: [
      '- name: Install the packages that k3s needs\n  zypper: { name: [iptables, apparmor-parser] }',
      '- name: Upgrade all packages\n  zypper: { name: "*", state: latest, update_cache: true }',
    ],
  },
  args,
  spec: (args) => {
    const { state } = args
    return {
      ...defaultSpec,
      ...args,
      use: 'zypper',
      names: state === 'dist-upgrade' ? [] : (args.name ?? args.pkg ?? []),
      state: state === 'dist-upgrade' ? 'latest' : canonicalState(state),
      upgrade: state === 'dist-upgrade' ? 'dist-upgrade' : undefined,
      allow_downgrade: args.oldpackage,
      autoremove: args.clean_deps,
      options: [
        ...(args.disable_recommends ? ['--no-recommends'] : []),
        ...(args.force_resolution ? ['--force-resolution'] : []),
        ...(args.allow_vendor_change ? ['--allow-vendor-change'] : []),
      ],
      probeOptions: [
        ...(args.disable_gpg_check ? ['--no-gpg-checks'] : []),
        ...(args.auto_import_keys ? ['--gpg-auto-import-keys'] : []),
      ],
    }
  },
})
