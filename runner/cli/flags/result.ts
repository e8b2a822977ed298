import { type OptionRow, optionTable } from '../../app/options/option-table.js'
import type { AppOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import type { Flags } from './table.js'

/** `--output` of a command that only reads. */
export const resultOutput: OptionRow = {
  ...optionTable.output,
  short: 'o',
  help: 'json: print the result as JSON',
  choices: ['json', 'jsonl', 'plain', 'tty', 'auto'],
}

/** Returns how a command prints its result, or undefined if it prints its progress. @throws InputError */
export function resultFormat(
  { flags, hasResult }: { readonly flags: Flags; readonly hasResult: boolean },
  { extraVars, check }: AppOptions,
  output: string | undefined,
): AppOptions['result'] {
  const flagWith = (result: boolean) =>
    [...flags].find(([name, option]) => option.result === result && extraVars.get(name))?.[1].flag
  const [printing, changing] = [flagWith(true), flagWith(false)]
  // These formats write to stdout themselves.
  if (printing && (output === 'jsonl' || output === 'tty' || check))
    throw usage(`--${printing} cannot be used with ${check ? '--check' : `--output ${output}`}`)
  if (changing && output === 'json')
    throw usage(
      `--${changing} cannot be used with --output json`,
      '--output jsonl prints the events of a change',
    )
  if (printing) return 'file'
  if (!hasResult || changing || output === 'jsonl') return undefined
  return output === 'json' ? 'json' : 'text'
}
