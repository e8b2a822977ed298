import { parseArgs } from 'node:util'
import type { RunEvent } from '../events.js'
import { hasFailed } from '../exit-codes.js'
import { joinWords } from '../modules/kit/shell-words.js'
import { runName } from '../report/journal-files.js'
import { readKeyValues } from './options/key-values.js'
import { optionTable } from './options/option-table.js'

type RunFinished = Extract<RunEvent, { type: 'run_finished' }>

/**
 * Returns the command that continues a failed run. It uses `--resume` if the progress was recorded. Otherwise it reruns on the
 * failed hosts, or on all hosts if the run ended early or no journal names the failed ones.
 * Other people may read the log, so possible secrets become placeholders such as `<args>`, which a shell rejects when pasted.
 */
export function nextCommand(
  argv: readonly string[],
  { exitCode, complete, stats }: RunFinished,
  canResume = false,
  hasJournal = true,
): string | undefined {
  if (exitCode === 0 || exitCode === 3) return undefined
  if (canResume)
    return ['tsplay', ...maskedArguments(withoutLimit(withoutResume(argv))), '--resume'].join(' ')
  const hosts = Object.values(stats)
  const failedHosts = hosts.filter(hasFailed)
  const isForAll = complete === false || failedHosts.length === 0 || failedHosts.length === hosts.length
  const words =
    isForAll || !hasJournal
      ? repeatedArguments(argv)
      : [...repeatedArguments(argv, false), '--limit', '@failed']
  return ['tsplay', ...words].join(' ')
}

/** Returns the quoted arguments that repeat a run. A saved plan no longer holds after a part of it, or after a correction. */
export function repeatedArguments(argv: readonly string[], keepsLimit = true): string[] {
  const words = argv.filter((word, at) => !/^--plan(?:=|$)/.test(word) && argv[at - 1] !== '--plan')
  // The yes was for other hosts.
  return maskedArguments(keepsLimit ? words : withoutLimit(words).filter((word) => word !== '--yes'))
}

/** The options that another command needs too, to read the inventory and to log in. */
const loginOptions = /^(?:user|private-key|host-key-checking|(?:connection|become|ask|vault|ssh)(?:-.*)?)$/

export function loginArguments(argv: readonly string[]): string[] {
  const words = tokensOf(argv).flatMap((token) => {
    if (token.kind !== 'option') return []
    const isNeeded =
      token.name === 'extra-vars'
        ? /^(?:@|ansible_\S*$)/.test(token.value ?? '')
        : loginOptions.test(token.name)
    return isNeeded ? [token.rawName, token.value ?? []].flat() : []
  })
  return maskedArguments(words)
}

/** Formats each free-text option, together with its masked value. */
const freeText: Readonly<Record<string, (value: string) => string>> = {
  args: () => '-a <args>',
  'extra-vars': maskedExtraVars,
  'ssh-common-args': () => '--ssh-common-args <args>',
  'ssh-extra-args': () => '--ssh-extra-args <args>',
}

/** The options that only `tsplay adhoc` has. They are declared so that their values are not parsed as positionals. */
const adhocOptions = {
  args: { type: 'string', short: 'a' },
  'module-name': { type: 'string', short: 'm' },
  background: { type: 'string', short: 'B' },
  poll: { type: 'string', short: 'P' },
} as const

const tokensOf = (argv: readonly string[]) =>
  parseArgs({
    args: [...argv],
    options: { ...optionTable, ...adhocOptions },
    strict: false,
    allowPositionals: true,
    tokens: true,
  }).tokens

function maskedArguments(argv: readonly string[]): string[] {
  const shown: string[] = []
  let lastFlagIndex = -1
  for (const token of tokensOf(argv)) {
    if (token.kind !== 'option') shown.push(token.kind === 'positional' ? maskedArgument(token.value) : '--')
    else if (token.name in freeText) shown.push(freeText[token.name]!(token.value ?? ''))
    else if (token.value === undefined && token.index === lastFlagIndex)
      shown.push(`${shown.pop()}${token.rawName.slice(1)}`)
    else if (token.value === undefined) shown.push(token.rawName)
    else if (!token.inlineValue) shown.push(token.rawName, maskedArgument(token.value))
    else
      shown.push(maskedArgument(`${token.rawName}${token.rawName.startsWith('--') ? '=' : ''}${token.value}`))
    lastFlagIndex = token.kind === 'option' && token.value === undefined ? token.index : -1
  }
  return shown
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

/** Removes `--resume` and its value, since the suggested command always continues the latest run. */
function withoutResume(argv: readonly string[]): string[] {
  return argv.filter(
    (word, at) => !/^--resume(?:=|$)/.test(word) && !(argv[at - 1] === '--resume' && runName.test(word)),
  )
}

function withoutLimit(argv: readonly string[]): string[] {
  const isLimitFlag = (word: string | undefined): boolean => word === '-l' || word === '--limit'
  return argv.filter(
    (word, at) => !isLimitFlag(word) && !isLimitFlag(argv[at - 1]) && !/^(?:-l.|--limit=)/.test(word),
  )
}
