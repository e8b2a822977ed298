import { isIP } from 'node:net'
import { join } from 'node:path'
import { type ConfigLine, ConnectError } from '../../transport.js'
import { classifyKeyword, toFlag, valueProblem } from './keywords.js'
import { matchesBlock } from './match.js'
import { matchesList } from './pattern.js'
import { type ConfigContext, type Evaluation, hostNameOf, type Values } from './state.js'
import { expandVariables } from './tokens.js'

const cumulative = new Set(['identityfile', 'certificatefile'])
const maxIncludes = 16

/**
 * Resolves the ssh_config values for a host. `given` (command line and inventory) overrides the user's file, which overrides
 * the system's. In each, the first value wins. With `file` (ssh -F), only that file is read; `none` disables all files.
 * @throws ConnectError 'config' naming file and line
 */
export function evaluateConfig(
  alias: string,
  given: readonly ConfigLine[],
  file: string | undefined,
  context: ConfigContext,
): Values {
  const state: Evaluation = {
    context,
    alias,
    values: new Map(),
    missed: new Map(),
    host: alias,
    final: false,
    wantsFinal: false,
  }
  for (const line of given) setValue(state, line)
  const userFolder = join(context.home, '.ssh')
  const readAll = (): void => {
    const user = expandHome(file ?? '~/.ssh/config', context.home)
    if (user !== 'none') walk(state, user, userFolder, 0, file !== undefined)
    if (file === undefined) walk(state, '/etc/ssh/ssh_config', '/etc/ssh', 0)
  }
  readAll()
  if (state.wantsFinal) {
    state.final = true
    state.host = hostNameOf(state)
    readAll()
  }
  refuseMissed(state)
  return state.values
}

/** Refuses a host that ssh would not connect to, or would reach or verify in another way. */
function refuseMissed(state: Evaluation): void {
  const { missed, values } = state
  const name = hostNameOf(state)
  const maxDots = Number(missed.get('canonicalizemaxdots')?.words[0] ?? 1)
  const applies = {
    refuseconnection: true,
    bindinterface: true,
    knownhostscommand: true,
    proxyusefdpass: (values.get('proxycommand')?.[0] ?? 'none').toLowerCase() !== 'none',
    canonicalizehostname:
      missed.has('canonicaldomains') && !isIP(name) && name.split('.').length - 1 <= maxDots,
  }
  for (const { keyword, words, place } of missed.values()) {
    const isOff = toFlag(words[0] ?? '') === false || words[0]?.toLowerCase() === 'none'
    if (isOff || !applies[keyword as keyof typeof applies]) continue
    if (keyword === 'refuseconnection')
      throw new ConnectError('config', `${place}: RefuseConnection: ${words.join(' ')}`)
    const off = /^(proxyusefdpass|canonicalizehostname)$/.test(keyword) ? 'no' : 'none'
    throw new ConnectError(
      'config',
      `${place}: ${keyword} is not supported`,
      `set it to ${off} for this host earlier in ~/.ssh/config, or name another file with ansible_ssh_common_args: -F FILE`,
    )
  }
}

const expandHome = (path: string, home: string): string =>
  path.startsWith('~/') ? join(home, path.slice(2)) : path

function walk(state: Evaluation, file: string, folder: string, depth: number, isRequired = false): void {
  if (depth > maxIncludes) throw new ConnectError('config', `${file}: too many levels of Include`)
  let active = true
  for (const line of state.context.files.lines(file, isRequired)) {
    if (line.keyword === 'host') active = matchesList(requireWords(line), state.host)
    else if (line.keyword === 'match') active = matchesBlock(state, line)
    else if (!active) continue
    else if (line.keyword === 'include') include(state, line, folder, depth)
    else setValue(state, line)
  }
}

function include(state: Evaluation, line: ConfigLine, folder: string, depth: number): void {
  const { files, home } = state.context
  for (const word of requireWords(line)) {
    const path = expandVariables(expandHome(word, home))
    for (const file of files.included(path, folder)) walk(state, file, folder, depth + 1)
  }
}

function requireWords(line: ConfigLine): readonly string[] {
  if (line.words.length > 0) return line.words
  throw new ConnectError('config', `${line.place}: ${line.keyword} has no value`)
}

function setValue(state: Evaluation, line: ConfigLine): void {
  const { keyword, words, place } = line
  const kind = classifyKeyword(keyword)
  if (kind !== 'honoured') {
    report(state, line, kind)
    return
  }
  const problem = valueProblem(keyword, words)
  if (problem) throw new ConnectError('config', `${place}: ${keyword} ${problem}`)
  const { values } = state
  const before = values.get(keyword)
  if (cumulative.has(keyword)) values.set(keyword, [...new Set([...(before ?? []), ...words])])
  else if (before === undefined && !isProxyAlreadySet(values, keyword)) values.set(keyword, words)
}

/** ProxyJump and ProxyCommand are mutually exclusive: the first one wins. */
function isProxyAlreadySet(values: Values, keyword: string): boolean {
  if (keyword === 'proxyjump') return values.has('proxycommand')
  return keyword === 'proxycommand' && values.has('proxyjump')
}

function report(state: Evaluation, line: ConfigLine, kind: 'ignorable' | 'missed' | 'unknown'): void {
  const { keyword, place } = line
  if (kind === 'missed' && !state.missed.has(keyword)) state.missed.set(keyword, line)
  const ignored = (state.values.get('ignoreunknown') ?? []).flatMap((word) => word.toLowerCase().split(','))
  if (kind === 'unknown' && !matchesList(ignored, keyword))
    state.context.warn(`${place}: unknown ssh_config keyword ${keyword} was ignored`)
}
