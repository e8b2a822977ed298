import { z } from 'zod'
import { bool, nameList } from '../kit/schema.js'
import { canonicalState, commonArgs, packageList, packageModuleOf } from './lib/args.js'
import { defaultSpec } from './lib/wanted.js'

const urls = nameList.refine((list) => list.every((one) => /^(https?:\/\/|\/)\S+$/.test(one)), {
  message: 'must be URLs or paths of repositories',
})

const args = z
  .strictObject({
    name: packageList.optional().describe('Package names. `name=version` selects a version.'),
    pkg: packageList.optional().describe('Alias of `name`.'),
    ...commonArgs,
    upgrade: bool.default(false).describe('Upgrade all installed packages.'),
    available: bool
      .default(false)
      .describe('With `upgrade`: downgrade or replace packages to match the repositories.'),
    no_cache: bool.default(false).describe('Do not use a local package index.'),
    purge: bool.default(false).describe('With `absent`: also remove configuration files.'),
    repository: urls.default([]).describe('Additional repositories for this task.'),
  })
  .superRefine((value, context) => {
    const names = [value.name, value.pkg].filter((v) => v !== undefined)
    if (names.length > 1 || (names.length === 0 && !value.update_cache && !value.upgrade))
      context.addIssue({ code: 'custom', message: 'name is required' })
    if (names.length > 0 && value.upgrade)
      context.addIssue({ code: 'custom', message: 'cannot be used together with name', path: ['upgrade'] })
  })

/** Manages Alpine packages. */
export const apk = packageModuleOf({
  name: 'apk',
  doc: {
    summary: 'Manage packages with apk',
    description: 'For Alpine Linux.',
    examples: [
      '- name: Install the packages that k3s needs\n  apk: { name: [iptables, cni-plugins], update_cache: true }',
    ],
  },
  args,
  spec: (args) => ({
    ...defaultSpec,
    ...args,
    use: 'apk',
    names: args.name ?? args.pkg ?? [],
    state: canonicalState(args.state),
    upgrade: args.upgrade ? 'upgrade' : undefined,
    options: [
      ...(args.no_cache ? ['--no-cache'] : []),
      ...(args.available ? ['--available'] : []),
      ...args.repository.flatMap((one) => ['--repository', one]),
    ],
  }),
})
