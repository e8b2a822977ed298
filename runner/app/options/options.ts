import { resolve } from 'node:path'
import type { parseArgs } from 'node:util'
import { shardName } from '../../engine/shard/split.js'
import type { Diagnostic } from '../../errors.js'
import { InputError } from '../../errors.js'
import { type AnsibleSettings, noSettings } from './ansible-settings.js'
import { readLimit } from './limit-file.js'
import { type OptionRow, type optionTable, runOptions, type sharding } from './option-table.js'
import { kubernetesProblems } from './shards.js'
import type { Read } from './values.js'
import type { VaultSources } from './vault-keys.js'

type Camel<S extends string> = S extends `${infer A}-${infer B}` ? `${A}${Capitalize<Camel<B>>}` : S
type FieldName<K, R> = R extends { readonly as: infer N extends string } ? N : Camel<K & string>
type FieldValue<R> = R extends { readonly read: (...given: never[]) => infer V }
  ? V
  : R extends { readonly type: 'boolean' }
    ? boolean
    : string | undefined
type Fields<T> = { readonly [K in keyof T as FieldName<K, T[K]>]: FieldValue<T[K]> }

type RunFields = Fields<typeof runOptions>
/** Fields added after the first release. They are optional so that API callers do not break. Add new fields here. */
type OptionalField =
  | 'extraVarSources'
  | 'templateExtraVars'
  | 'reports'
  | 'resume'
  | 'keepConnectionsSeconds'
  | 'noPrefetch'
  | 'flushCache'
  | 'modulePath'
  | 'scpExtraArgs'
  | 'sftpExtraArgs'
  | keyof Fields<typeof sharding>

/** The validated options of a run: one field per option, plus derived values. */
export interface AppOptions extends Omit<RunFields, OptionalField>, Partial<Pick<RunFields, OptionalField>> {
  readonly playbooks: readonly string[]
  /** The extra variables as data. `withExtraVars` adds those from `-e`. */
  readonly extraVars: ReadonlyMap<string, unknown>
  /** The names of the extra variables that come from `-e @FILE`. */
  readonly extraVarsOfFiles?: ReadonlySet<string>
  /** The settings from ansible.cfg. */
  readonly ansible?: AnsibleSettings
  readonly vault?: VaultSources
  /** Whether to print every host's result instead of only changes. Used for ad hoc tasks. */
  readonly showsResults?: boolean | undefined
  /** Shows the plan of a check run. `ask` and `yes` then run for real: after a question, or without one. */
  readonly review?: 'ask' | 'yes' | 'show' | undefined
  /** In a terminal and without `confirm`, shows the plan, and asks for the name in `tsplay_confirmation`. */
  readonly asksForName?: boolean | undefined
  /** Prints only the result of the playbook. Unlike `text`, the other formats are for programs. */
  readonly result?: 'text' | 'json' | 'file' | undefined
  /** A saved plan, which the new one must equal. */
  readonly planFile?: string | undefined
  /** The file in which to save the plan. */
  readonly planOut?: string | undefined
  /** The file for the plan as Markdown, or `-` for stdout. */
  readonly planMarkdown?: string | undefined
  /** Whether stdout gets only the plan, as JSON. */
  readonly planJson?: boolean | undefined
  /** Shows progress and results, but the tasks only with `-v`. */
  readonly isBrief?: boolean | undefined
  /** The variables that make a command ask, also if `-e` sets them. */
  readonly asksWith?: readonly string[] | undefined
  /** With `isBrief`, shows the plan that the real run makes, and ticks its steps. */
  readonly announcesPlan?: boolean | undefined
  /** In a terminal, asks for what is missing, such as unknown host keys, instead of failing. */
  readonly isInteractive?: boolean | undefined
  /** Locks each host before its first task, also in check mode. */
  readonly locksFirst?: boolean | undefined
  /** Warnings about the options, such as `-e` values that YAML may have parsed differently than intended. */
  readonly warnings: readonly Diagnostic[]
}

/** The raw option values, by long name. */
type OptionValues = ReturnType<typeof parseArgs<{ options: typeof optionTable }>>['values']

/** Validates the options and applies the defaults from ansible.cfg. @throws InputError listing every invalid option */
export function readOptions(
  given: OptionValues,
  positionals: readonly string[],
  ansible = noSettings,
): AppOptions {
  const values: OptionValues = { ...ansible.options, ...given, ...mergeOptions(given, ansible) }
  const problems: Diagnostic[] = []
  const fields = Object.entries<OptionRow>(runOptions).map(([name, row]) => {
    const { type, read } = row
    const origin = Object.hasOwn(given, name) ? undefined : ansible.origins?.[name]
    const rawValue = values[name as keyof typeof runOptions]
    const value = read
      ? (read as Read)(rawValue, origin ? `${name} (${origin})` : `--${name}`, problems)
      : type === 'boolean'
        ? (rawValue ?? false)
        : rawValue
    return [fieldOf(name, row), value]
  })
  const run = Object.fromEntries(fields) as RunFields
  const library = [...run.modulePath.map((path) => resolve(path)), ...(ansible.pluginPaths?.library ?? [])]
  const options: AppOptions = {
    ...run,
    playbooks: positionals,
    extraVars: new Map(),
    limit: readLimit(values.limit, values.journal, run.shard && shardName(run.shard)),
    ansible: { ...ansible, pluginPaths: { ...ansible.pluginPaths, library } },
    vault: { ...values, optional: vaultLists.flatMap((name) => ansible.options[name] ?? []).map(String) },
    warnings: [...ansible.warnings, ...problems.filter(({ severity }) => severity === 'warning')],
  }
  if (options.failOnChange && !options.check)
    problems.push({ code: 'option', message: '--fail-on-change requires --check' })
  for (const [promptOption, file] of passwordOptions)
    if (values[promptOption] && values[file] !== undefined)
      problems.push({ code: 'option', message: `--${promptOption} and --${file} cannot be used together` })
  problems.push(...kubernetesProblems(given, ansible))
  if (problems.some(({ severity }) => severity !== 'warning')) throw new InputError(problems)
  return options
}

const vaultLists = ['vault-id', 'vault-password-file'] as const

/** Concatenates list options from the command line and ansible.cfg. Pods get only the command line's vault passwords. */
function mergeOptions(given: OptionValues, { options }: AnsibleSettings): OptionValues {
  const lists = ['tags', 'skip-tags', ...(given.on ? [] : vaultLists)] as const
  const inBoth = lists.filter((name) => given[name] && options[name])
  return Object.fromEntries(inBoth.map((name) => [name, [given[name], options[name]].flat()]))
}

/** Returns the field of `AppOptions` that an option sets. */
export const fieldOf = (name: string, { as }: Pick<OptionRow, 'as'>): string =>
  as ?? name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())

/** Pairs of mutually exclusive options that provide the same password. */
const passwordOptions = [
  ['ask-pass', 'connection-password-file'],
  ['ask-become-pass', 'become-password-file'],
] as const
