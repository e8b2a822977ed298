import { EvaluationError } from '../expression/index.js'
import { splitShellWords, WordsError } from '../transport/shell-words.js'
import { classifyKeyword, valueProblem } from '../transport/ssh/config/keywords.js'
import { configLine } from '../transport/ssh/config/lines.js'
import { type ConfigLine, ConnectError } from '../transport/transport.js'

/** The ssh arguments of an inventory, converted to the equivalent ssh_config lines, in order. */
export interface SshArgs {
  readonly lines: readonly ConfigLine[]
  /** The value of `-F`. */
  readonly configFile: string | undefined
}

/** Flags that take a value, with their ssh_config keywords. `flagsWithoutValue` has the flags without a value. */
const flagsWithValue: Readonly<Record<string, string>> = {
  i: 'identityfile',
  p: 'port',
  l: 'user',
  J: 'proxyjump',
  b: 'bindaddress',
  c: 'ciphers',
  m: 'macs',
}
const flagsWithoutValue: Readonly<Record<string, readonly [keyword: string, value: string]>> = {
  A: ['forwardagent', 'yes'],
  a: ['forwardagent', 'no'],
  4: ['addressfamily', 'inet'],
  6: ['addressfamily', 'inet6'],
}
/** Flags that only affect the OpenSSH process itself. `-S`, `-E` and `-e` take a value. */
const ignoredFlags = /^-[CqTtxvnk]+$/
const ignoredValueFlags = /^-[SEe]/

const parsedArgsCache = new Map<string, SshArgs>()

/**
 * Parses `ansible_ssh_common_args` and similar variables. Unsupported arguments are rejected, because ignoring one could
 * connect to the wrong machine. The result is cached, since many hosts share the same text.
 * @throws EvaluationError
 */
export function parseSshArgs(text: string): SshArgs {
  const cached = parsedArgsCache.get(text)
  if (cached) return cached
  const lines: ConfigLine[] = []
  let configFile: string | undefined
  const words = wordsOf(text)
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!
    const flag = /^-([A-Za-z46])(.*)$/s.exec(word)
    const name = flag?.[1] ?? ''
    const takesValue =
      name === 'o' || name === 'F' || Object.hasOwn(flagsWithValue, name) || ignoredValueFlags.test(word)
    if (takesValue) {
      const value = flag![2] !== '' ? flag![2]! : words[++index]
      if (value === undefined) throw new EvaluationError(`the ssh argument ${word} has no value`)
      if (name === 'o') lines.push(...option(value))
      else if (name === 'F') configFile ??= value
      else if (Object.hasOwn(flagsWithValue, name))
        lines.push(toConfigLine(flagsWithValue[name]!, value, `-${name}`))
    } else if (flag?.[2] === '' && Object.hasOwn(flagsWithoutValue, name))
      lines.push(toConfigLine(...flagsWithoutValue[name]!, word))
    else if (!ignoredFlags.test(word)) throw unsupportedError(word)
  }
  const args = { lines, configFile }
  parsedArgsCache.set(text, args)
  return args
}

function option(text: string): ConfigLine[] {
  const line = readLine(text)
  if (!line) throw unsupportedError(`-o ${text}`)
  const kind = classifyKeyword(line.keyword)
  if (kind === 'ignorable') return []
  if (kind !== 'honoured') throw unsupportedError(`-o ${/^\s*\w*/.exec(text)![0].trim()}`)
  return [validateLine(line, /^\s*\w*/.exec(text)![0].trim())]
}

function readLine(text: string): ConfigLine | undefined {
  try {
    return configLine(text, '-o')
  } catch (error) {
    if (error instanceof ConnectError) throw new EvaluationError(`a quote is not closed in: ${text}`)
    throw error
  }
}

function toConfigLine(keyword: string, value: string, place: string): ConfigLine {
  return validateLine({ keyword, words: [value], place }, place)
}

function validateLine(line: ConfigLine, name: string): ConfigLine {
  const problem = valueProblem(line.keyword, line.words)
  if (problem) throw new EvaluationError(`the ssh argument ${name} ${problem}`)
  return line
}

function unsupportedError(what: string): EvaluationError {
  return new EvaluationError(`the ssh argument ${what} is not supported`, undefined, 'remove it')
}

function wordsOf(text: string): string[] {
  try {
    return splitShellWords(text)
  } catch (error) {
    if (error instanceof WordsError) throw new EvaluationError(`${error.message} in: ${text}`)
    throw error
  }
}
