import { z } from 'zod'
import { bool, textList } from '../kit/schema.js'
import { canonicalState, commonArgs, packageList, packageModuleOf } from './lib/args.js'
import { defaultSpec } from './lib/wanted.js'

const args = z
  .strictObject({
    name: packageList.optional().describe('Package names.'),
    pkg: packageList.optional().describe('Alias of `name`.'),
    package: packageList.optional().describe('Alias of `name`.'),
    ...commonArgs,
    upgrade: bool.default(false).describe('Upgrade all installed packages.'),
    remove_nosave: bool.default(false).describe('With `absent`: also remove modified configuration files.'),
    autoremove: bool
      .default(false)
      .describe('With `absent`: also remove dependencies that are no longer needed.'),
    force: bool
      .default(false)
      .describe('With `absent`: ignore dependencies. With `update_cache`: download the lists in any case.'),
    extra_args: textList.default([]).describe('Additional options for pacman.'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg, value.package].filter((v) => v !== undefined)
    if (names.length > 1 || (names.length === 0 && !value.update_cache && !value.upgrade))
      context.addIssue({ code: 'custom', message: 'name is required' })
    if (names.length > 0 && value.upgrade)
      context.addIssue({ code: 'custom', message: 'cannot be used together with name', path: ['upgrade'] })
    if (!value.extra_args.every((word) => word.startsWith('-')))
      context.addIssue({ code: 'custom', message: 'must begin with a dash', path: ['extra_args'] })
  })

/** Manages packages on Arch Linux and its derivatives. */
export const pacman = packageModuleOf({
  name: 'pacman',
  doc: {
    summary: 'Manage packages with pacman',
    description:
      'For Arch Linux. Partial upgrades are not supported by Arch: after `update_cache`, use `upgrade: true`.',
    examples: [
      '- name: Upgrade all packages\n  pacman: { upgrade: true, update_cache: true }',
      '- name: Install the packages that k3s needs\n  pacman: { name: [iptables-nft, conntrack-tools] }',
    ],
  },
  args,
  spec: (args) => ({
    ...defaultSpec,
    ...args,
    use: 'pacman',
    names: args.name ?? args.pkg ?? args.package ?? [],
    state: canonicalState(args.state),
    upgrade: args.upgrade ? 'upgrade' : undefined,
    cache_valid_time: args.force ? 0 : args.cache_valid_time,
    purge: args.remove_nosave,
    options: [
      ...args.extra_args,
      ...(args.force && canonicalState(args.state) === 'absent' ? ['--nodeps', '--nodeps'] : []),
    ],
    probeOptions: args.force ? ['-y'] : [],
  }),
})
