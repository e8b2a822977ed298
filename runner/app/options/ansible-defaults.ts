import { usage } from '../../errors.js'
import { toRegex } from '../../expression/jinja/values/regex.js'
import { ignoredEndings } from '../../inventory/load.js'
import type { PlayDefaults } from '../../playbook/plays.js'

/** The configured Ansible settings, keyed by `section.key`. */
type Values = ReadonlyMap<string, string | boolean | readonly string[]>

/** Returns the play defaults that the settings define. @throws InputError for a value that Ansible rejects */
export function playDefaultsOf(values: Values): PlayDefaults {
  const executable = values.get('defaults.executable')
  const strategy = values.get('defaults.strategy')
  return {
    keywords: {
      ...(choice(values, 'gathering', ['implicit', 'smart', 'explicit']) === 'explicit' && {
        gather_facts: false,
      }),
      ...(values.get('defaults.any_errors_fatal') === true && { any_errors_fatal: true }),
      // Mitogen strategies change only the transport, so treat them as the plain strategy.
      ...(strategy && { strategy: String(strategy).replace(/^(?:ansible\.builtin\.|.*mitogen_)/, '') }),
      ...(executable && { module_defaults: { shell: { executable } } }),
    },
    hasPrivateRoles: values.get('defaults.private_role_vars') === true,
    mergesMappings: choice(values, 'hash_behaviour', ['replace', 'merge']) === 'merge',
  }
}

function choice(values: Values, key: string, choices: readonly string[]): string | undefined {
  const value = values.get(`defaults.${key}`)?.toString().replace(/\s#.*/, '').trim()
  if (value === undefined || choices.includes(value)) return value
  throw usage(`the Ansible setting ${key} cannot be '${value}'`, `use one of: ${choices.join(', ')}`)
}

/** Builds the ignore pattern. Extensions replace the defaults and patterns add to them. @throws InputError if invalid */
export function ignoredInventories(values: Values): RegExp | undefined {
  const endings = values.get('defaults.inventory_ignore_extensions') as readonly string[] | undefined
  const patterns = values.get('defaults.inventory_ignore_patterns') as readonly string[] | undefined
  if (!endings && !patterns) return undefined
  const suffixPatterns = endings?.map((ending) => `${ending.replace(/\W/g, '\\$&')}$`) ?? [
    ignoredEndings.source,
  ]
  try {
    return toRegex([...suffixPatterns, ...(patterns ?? [])].join('|'))
  } catch {
    throw usage(`the Ansible setting ignore_patterns is not a list of regular expressions: ${patterns}`, '')
  }
}
