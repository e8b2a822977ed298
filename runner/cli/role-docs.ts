import type { DocumentedRole, DocumentedVariable } from '../library/role-options.js'
import type { ArgumentOption } from '../modules/control/validate-argument-spec.js'
import { docEntry } from '../modules/kit/doc.js'

/** Renders a role and its settings for the terminal. */
export function roleText(name: string, { summary, options }: DocumentedRole): string {
  const entries = Object.entries(options).flatMap(([setting, option]) => entriesOf(setting, option))
  return [
    `role ${name}${summary && `: ${summary}`}`,
    '',
    ...(entries.length > 0 ? ['settings:', ...entries] : ['This role declares no settings.']),
    '',
    'tsplay doc settings lists those of all shipped roles.\n',
  ].join('\n')
}

/** Renders a setting of the shipped roles for the terminal. */
export const settingText = (name: string, { option, roles }: DocumentedVariable): string =>
  [`setting of ${roles.join(', ')}:`, ...entriesOf(name, option), ''].join('\n')

/** The first sentence of the description of a setting. */
export function settingSummary(option: ArgumentOption): string {
  const text = descriptionOf(option)
  return /^.*?\.(?=\s|$)/.exec(text)?.[0] ?? text
}

const descriptionOf = ({ description = '' }: ArgumentOption): string =>
  [description].flat().join(' ').replace(/\s+/g, ' ')

/** Where a setting has an effect, by the `place` of its context. */
const places: Readonly<Record<string, string>> = {
  servers: 'Only servers read it.',
  agents: 'Only agents read it.',
  'first server': 'It is read from the first server.',
  all: 'Set it for the group all.',
}

/** Renders a setting, and then its fields as `setting.field`. */
function entriesOf(name: string, option: ArgumentOption): string[] {
  const notes = [
    typeOf(option),
    ...(option.required ? ['required'] : []),
    ...(option.default === undefined ? [] : [`default ${JSON.stringify(option.default)}`]),
  ]
  const sentences = [
    descriptionOf(option),
    ...(option.choices ? [`Values: ${option.choices.join(', ')}.`] : []),
    places[String(option.context?.place)] ?? '',
    option.no_log ? 'Output masks its value.' : '',
  ]
  return [
    ...docEntry(`${name}  (${notes.join(', ')})`, sentences.join(' ')),
    ...Object.entries(option.options ?? {}).flatMap(([field, inner]) =>
      entriesOf(`${name}.${field}`, inner ?? {}),
    ),
  ]
}

const typeOf = ({ type = 'str', elements, context }: ArgumentOption): string =>
  context?.types?.join(' or ') ?? (elements ? `${type} of ${elements}` : type)
