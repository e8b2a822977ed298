import type { OptionRow } from '../../app/options/option-table.js'
import type { PlaybookHeader } from '../../playbook/header.js'
import type { TypedOption } from '../../playbook/header-options.js'

/** The options of a playbook that have a flag, by their variables. */
export type Flags = ReadonlyMap<string, TypedOption>

export const flagsOf = (header: Pick<PlaybookHeader, 'options'> | undefined): Flags =>
  new Map([...(header?.options ?? [])].flatMap(([name, option]) => (option.type ? [[name, option]] : [])))

const placeholders = { int: 'N', amount: 'N', str: 'NAME', path: 'FILE', list: 'NAMES', version: 'VERSION' }

export const placeholderOf = ({ type, value }: TypedOption): string | undefined =>
  type === 'bool' ? undefined : (value ?? placeholders[type])

export const argumentOf = (flags: Flags): TypedOption | undefined =>
  [...flags.values()].find(({ argument }) => argument)

/** Returns the argument for a usage line, with a space after it. */
export function argumentSynopsis(flags: Flags): string {
  const argument = argumentOf(flags)
  if (!argument) return ''
  const words = `${placeholderOf(argument)}${argument.several ? '...' : ''}`
  return argument.prompted ? `${words} ` : `[${words}] `
}

/** Returns the flag that gives a boolean option this value. */
export const switchFor = ({ flag }: TypedOption, value: boolean): string =>
  `${value ? '' : 'no-'}${flag.replace(/^no-/, '')}`

/** Returns the rows of the flags for the help and for completion. */
export const flagRows = (flags: Flags): Record<string, OptionRow> =>
  Object.fromEntries(
    [...flags.values()].map((option): [string, OptionRow] => {
      const { flag, description: help, choices, abbreviates } = option
      const value = placeholderOf(option)
      const shape = value
        ? ({ type: 'string', multiple: true, value } as const)
        : ({ type: 'boolean' } as const)
      return [flag, { ...shape, help, choices, isExact: !abbreviates }]
    }),
  )

/** Returns the rows for the parser. Each boolean flag also has its opposite, which overrides the inventory. */
export const parserRows = (flags: Flags): Record<string, OptionRow> => ({
  ...Object.fromEntries(
    [...flags.values()]
      .filter(({ type }) => type === 'bool')
      .flatMap((option) => [switchFor(option, true), switchFor(option, false)])
      .map((flag) => [flag, { type: 'boolean', help: '', isExact: true }]),
  ),
  ...flagRows(flags),
})
