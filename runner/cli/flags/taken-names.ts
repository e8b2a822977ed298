import { type OptionRow, optionTable } from '../../app/options/option-table.js'
import { kubernetesOptions } from '../../app/options/shards.js'
import type { Report } from '../../errors.js'
import { dashed } from '../../playbook/header-options.js'
import { matchingNames } from '../arguments.js'
import type { Flags } from './table.js'

/**
 * Reports each word that looks like an option of the playbook, but means an option of the run: `--keep` abbreviates
 * `--keep-connections`. It keeps that meaning, because scripts may rely on it.
 * @returns the safe values of the variables that the user may have meant
 */
export function checkTakenNames(
  argv: readonly string[],
  flags: Flags,
  { hasFlags, report }: { readonly hasFlags: boolean; readonly report: Report },
): Record<string, unknown> {
  const typed = [...new Set(argv.flatMap((word) => /^--([^=]+)/.exec(word)?.[1] ?? []))]
  const guardedFirst = [...flags].sort(
    ([, a], [, b]) => Number('if_mistaken' in b) - Number('if_mistaken' in a),
  )
  const safe: Record<string, unknown> = {}
  for (const word of typed) {
    const [meaning, ...others] = matchingNames(word, optionTable)
    const isFlag = [...flags.values()].some(({ flag }) => flag === word)
    const found = guardedFirst.find(([name, { flag }]) =>
      [dashed(name), flag].some((each) =>
        word === meaning
          ? each === word || (each === flag && flag.endsWith(`-${word}`))
          : each.startsWith(word),
      ),
    )
    if (meaning === undefined || others.length > 0 || isFlag || !found) continue
    const [variable, { flag, description, if_mistaken: reaction }] = found
    const { help, short }: OptionRow = optionTable[meaning as keyof typeof optionTable]
    const isRefused =
      (reaction === 'refuse' && hasFlags) || (kubernetesOptions.includes(meaning) && !typed.includes('on'))
    if (reaction !== undefined && reaction !== 'refuse') safe[variable] = reaction
    report({
      code: 'option',
      severity: isRefused ? 'error' : 'warning',
      message: `--${word} ${word === meaning ? `is an option of every run (${help})` : `is short for --${meaning}`}${
        variable in safe ? `. To be safe, --${flag} defaults to ${reaction} in this run: ${description}` : ''
      }`,
      hint: `did you mean --${flag}?${short ? ` If not, write -${short}` : ''}`,
    })
  }
  return safe
}
