import { z } from 'zod'
import { bool } from '../kit/schema.js'
import { canonicalState, commonArgs, nameArgs, packageModuleOf, rpmIds } from './lib/args.js'
import { defaultSpec, managers } from './lib/wanted.js'

const args = z
  .strictObject({
    ...nameArgs,
    ...commonArgs,
    use: z
      .enum(['auto', ...managers])
      .default('auto')
      .describe('Package manager. `auto` uses the first one that the host has.'),
    install_recommends: bool
      .optional()
      .describe('With apt: install recommended packages. Default: the configuration of the host.'),
    purge: bool.default(false).describe('Also remove configuration files (apt, pacman, apk).'),
    autoremove: bool.default(false).describe('Remove dependencies that are no longer needed.'),
    allow_downgrade: bool.default(false),
    enablerepo: rpmIds.default([]).describe('With dnf and yum: repositories to enable for this task.'),
    disablerepo: rpmIds.default([]).describe('With dnf and yum: repositories to disable for this task.'),
    disable_plugin: rpmIds.default([]).describe('With dnf and yum: plugins to disable for this task.'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg, value.package].filter((v) => v !== undefined)
    if (names.length > 1 || (names.length === 0 && !value.update_cache))
      context.addIssue({ code: 'custom', message: 'name is required' })
  })

/** Manages packages with the host's package manager. */
export const packageModule = packageModuleOf({
  name: 'package',
  doc: {
    summary: 'Manage packages with the package manager of the host',
    description:
      'Supports apt, zypper, dnf, yum, pacman and apk. `latest` compares with the package lists on the host; use ' +
      '`update_cache` to refresh them. An interrupted dpkg run is repaired first.',
    examples: [
      '- name: Install the packages that k3s needs\n  package: { name: [iptables, curl], update_cache: true }',
      '- name: Remove the web server\n  package: { name: apache2, state: absent, purge: true }',
    ],
  },
  args,
  spec: (args) => ({
    ...defaultSpec,
    ...args,
    names: args.name ?? args.pkg ?? args.package ?? [],
    state: canonicalState(args.state),
    repositories: [
      ...args.disablerepo.map((one) => `--disablerepo=${one}`),
      ...args.enablerepo.map((one) => `--enablerepo=${one}`),
      ...args.disable_plugin.map((one) => `--disableplugin=${one}`),
    ],
  }),
})
