import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { commaList } from '../../app/options/values.js'
import { didYouMean, type Report } from '../../errors.js'
import type { TypedOption } from '../../playbook/header-options.js'

const formats: Partial<Record<TypedOption['type'], readonly [RegExp, string]>> = {
  int: [/^\d{1,15}$/, 'a whole number'],
  amount: [/^(?:\d{1,15}|\d+(?:\.\d+)?%)$/, 'a number or a percentage, such as 3 or 25%'],
  version: [/^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/, 'a full version, such as v1.37.2'],
}

/**
 * Converts the words of a flag to the value of its variable.
 * @param label the flag or the argument, for messages
 */
export function flagValue(
  option: TypedOption,
  label: string,
  words: readonly string[],
  { cwd, report }: { readonly cwd: string; readonly report: Report },
): unknown {
  const { type, choices, build } = option
  const fail = (problem: string, hint?: string): void =>
    report({ code: 'option', message: `${label} ${problem}`, hint })
  const items =
    type === 'list' ? commaList(words) : option.several ? [commaList(words).join(',')] : [...new Set(words)]
  const [text = ''] = items
  if (text === '') return fail('needs a value')
  if (type !== 'list' && items.length > 1) return fail(`takes one value, but got ${items.join(' and ')}`)
  const unknown = items.find((item) => choices && !choices.includes(item))
  if (unknown !== undefined) {
    const guess = unknown.length > 1 ? didYouMean(unknown, choices!) : undefined
    return fail(`must be one of ${choices!.join(', ')}, not '${unknown}'`, guess && `did you mean ${guess}?`)
  }
  const [format, expected] = formats[type] ?? []
  if (format?.test(text) === false) return fail(`must be ${expected}, not '${text}'`)
  if (type === 'path') {
    if (text === '-') return fail('needs a path, not -')
    // A shell does not expand the tilde of --flag=~/file.
    const path = text.replace(/^~(?=\/|$)/, homedir)
    return option.exists && !existsSync(resolve(cwd, path)) ? fail(`${text} does not exist`) : path
  }
  if (type === 'version') return fullVersion(text, build)
  return type === 'list' ? items : type === 'int' ? Number(text) : text
}

const fullVersion = (text: string, build: string | undefined): string =>
  `${text.replace(/^v?/, 'v')}${build && !text.includes('+') ? `+${build}` : ''}`
