/**
 * Formats a command line for advice. Other people may read the log, so possible secrets become placeholders such as `<args>`,
 * which a shell rejects when the command is pasted.
 */
import { parseArgs } from 'node:util'
import { joinWords } from '../modules/kit/shell-words.js'
import { readKeyValues } from './options/key-values.js'
import { optionTable } from './options/option-table.js'

/** The options that only `tsplay adhoc` has. They are declared so that their values are not parsed as positionals. */
const adhocOptions = {
  args: { type: 'string', short: 'a' },
  'module-name': { type: 'string', short: 'm' },
  background: { type: 'string', short: 'B' },
  poll: { type: 'string', short: 'P' },
} as const

export const tokensOf = (argv: readonly string[]) =>
  parseArgs({
    args: [...argv],
    options: { ...optionTable, ...adhocOptions },
    strict: false,
    allowPositionals: true,
    tokens: true,
  }).tokens

type Token = ReturnType<typeof tokensOf>[number]
type Option = Extract<Token, { kind: 'option' }>

/** Returns the arguments quoted for a shell, in the user's spelling, and without possible secrets. */
export function maskedArguments(argv: readonly string[]): string[] {
  const tokens = tokensOf(argv)
  const words: string[] = []
  for (const [at, token] of tokens.entries()) {
    if (token.kind !== 'option') words.push(token.kind === 'positional' ? maskedArgument(token.value) : '--')
    else if (continuesFlagGroup(token, tokens[at - 1])) words.push(`${words.pop()}${token.rawName.slice(1)}`)
    else words.push(...maskedOption(token))
  }
  return words
}

/** Whether the option is a later letter in a group of flags such as `-vvv`, which `parseArgs` splits into one token each. */
const continuesFlagGroup = (option: Option, previous: Token | undefined): boolean =>
  option.value === undefined &&
  !(option.name in freeTextOptions) &&
  previous?.kind === 'option' &&
  previous.value === undefined &&
  previous.index === option.index

function maskedOption({ name, rawName, value, inlineValue }: Option): string[] {
  if (name in freeTextOptions) return [freeTextOptions[name]!(value ?? '')]
  if (value === undefined) return [rawName]
  if (!inlineValue) return [rawName, maskedArgument(value)]
  const separator = rawName.startsWith('--') ? '=' : ''
  return [maskedArgument(`${rawName}${separator}${value}`)]
}

/** These options take any text, which may be secret. Each function formats the option with its masked value. */
const freeTextOptions: Readonly<Record<string, (value: string) => string>> = {
  args: () => '-a <args>',
  'extra-vars': maskedExtraVars,
  'ssh-common-args': () => '--ssh-common-args <args>',
  'ssh-extra-args': () => '--ssh-extra-args <args>',
}

/** Values that are never secret: booleans and version numbers. */
const nonSecretValue = /^(?:true|false|yes|no|v?\d+(?:\.\d+){1,2}(?:[-+.]?(?:alpha|beta|rc|k3s)\.?\d+)*)$/i

/** Options of the shipped playbooks whose values are host names, paths or numbers. */
const plainOptions =
  /^(?:backup|backup_dir|batch|ca_dir|confirm|from|keep|lost|node|pool|replicas|snapshot|sqlite|k3s_channel)$/

const isSafeToShow = (name: string, text: string): boolean =>
  nonSecretValue.test(text) || (plainOptions.test(name) && /^[\w./,%+-]+$/.test(text))

/** Formats an `-e` value. Variable names and file paths are shown, and most values become placeholders. */
function maskedExtraVars(value: string): string {
  if (value.startsWith('@')) return `-e ${shellWord(value)}`
  const pairs = /^\s*[{[]/.test(value) ? undefined : readKeyValues(value)
  if (!pairs) return '-e <variables>'
  return pairs
    .map(
      ([name, text]) =>
        `-e ${shellWord(name)}=${isSafeToShow(name, text) ? text : `<${name.replaceAll(/\W/g, '_')}>`}`,
    )
    .join(' ')
}

/** Matches `name=value` and `"name": "value"` with a secret-looking name, for example in an inline host list. */
const secret =
  /(^|[\s"',{=])(\w*(?:pass|secret|token|credential|private_?key|api_?key)\w*["']?\s*[=:]\s*)("(?:\\.|[^"\\])*"|'[^']*'|[^\s,}]+)/gi

const maskedArgument = (word: string): string => shellWord(word.replaceAll(secret, '$1$2***'))

export const shellWord = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : joinWords([word]))
