import { z } from 'zod'
import { inTaskOf, isAnsibleTask } from '../../kit/ansible-task.js'
import { defineModule, type ModuleDoc } from '../../kit/module.js'
import { bool, int, nameList } from '../../kit/schema.js'
import { applyPackages } from './apply.js'
import { missingPackages } from './missing.js'
import { planPackages } from './plan.js'
import { probePackages } from './probe.js'
import type { PackageSpec } from './wanted.js'

const packageName = /^[A-Za-z0-9][A-Za-z0-9+._-]*(:[a-z0-9-]+)?(=[A-Za-z0-9.+:~*_^-]+)?$/
const rpmName = /^(https?:\/\/\S+\.rpm|\/[^\n%\\ ]+\.rpm|\/[A-Za-z0-9+._/-]+)$/

/** Returns whether the list is just `*`, which with `latest` selects all installed packages. */
const isEverything = (names: readonly string[]) => names.length === 1 && names[0] === '*'

/** A list of package names. Rejects a leading dash and characters that are special to a shell or a package manager. */
export const packageList = nameList.refine(
  (names) => isEverything(names) || names.every((one) => packageName.test(one)),
  'is not the name of a package',
)

/** A package list for dnf, yum and zypper. Also accepts a file that a package provides, and the path or URL of an RPM. */
export const rpmList = nameList.refine(
  (names) => isEverything(names) || names.every((one) => packageName.test(one) || rpmName.test(one)),
  'is not the name of a package (groups such as @name are not supported: list their packages)',
)

/** A list of repository or package names for dnf and yum options. */
export const rpmIds = nameList.refine(
  (list) => list.every((one) => /^[A-Za-z0-9_*?.:/[\]-]+$/.test(one) && !one.startsWith('-')),
  'must be names of repositories or packages; * matches anything',
)

/** The names of packages and their aliases, for `apt` and `package`. */
export const nameArgs = {
  name: packageList
    .optional()
    .describe(
      'Package names. `name=version` selects a version; `*` in it matches anything. `*` alone with ' +
        '`latest` upgrades everything.',
    ),
  pkg: packageList.optional().describe('Alias of `name`.'),
  package: packageList.optional().describe('Alias of `name`.'),
}

/** The arguments shared by all package modules. */
export const commonArgs = {
  state: z.enum(['present', 'installed', 'latest', 'absent', 'removed']).default('present'),
  update_cache: bool
    .default(false)
    .describe('Update the package lists first if they are older than `cache_valid_time`.'),
  cache_valid_time: int
    .default(3600)
    .describe('Maximum age of the package lists, in seconds. In Jinja, the default is 0.'),
  lock_timeout: int.default(120).describe('Seconds to wait while another process uses the package manager.'),
}

const canonicalStates = {
  present: 'present',
  installed: 'present',
  latest: 'latest',
  absent: 'absent',
  removed: 'absent',
} as const

export const canonicalState = (state: keyof typeof canonicalStates) => canonicalStates[state]

/** Defines a package module. It only converts its arguments to a `PackageSpec`; all other steps are shared. */
export function packageModuleOf<A extends object>(module: {
  readonly name: string
  readonly doc: ModuleDoc
  readonly args: z.ZodType<A>
  readonly aliases?: Readonly<Record<string, string>>
  spec(args: A): PackageSpec
}) {
  const specOf = (args: A): PackageSpec => {
    const given = module.spec(args)
    const spec = {
      ...given,
      alwaysUpdates: isAnsibleTask(args) && given.update_cache && given.cache_valid_time === 0,
    }
    return inTaskOf(args, isEverything(spec.names) ? { ...spec, names: [], upgrade: 'upgrade' } : spec)
  }
  return defineModule({
    name: module.name,
    doc: module.doc,
    args: module.args.superRefine((args, context) => {
      const { names, state } = module.spec(args)
      if (isEverything(names) && state !== 'latest')
        context.addIssue({ code: 'custom', message: '* needs state: latest', path: ['name'] })
    }),
    aliases: module.aliases ?? {},
    ansibleDefaults: { cache_valid_time: 0 },
    canDetach: true,
    probe: (host, args: A) => probePackages(host, specOf(args)),
    diff: (args, state) => planPackages(specOf(args), state),
    findMissing: (host, args, { data }) => missingPackages(host, specOf(args), data),
    apply: (host, args, { data }) => applyPackages(host, specOf(args), data),
    result: (_args, state) => ({ packages: Object.fromEntries(state.installed), cache_updated: false }),
  })
}
