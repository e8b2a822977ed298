import { type ConfigLine, ConnectError } from '../../transport.js'
import { hasAddressIn } from './local-networks.js'
import { matchesList } from './pattern.js'
import { type Evaluation, hostNameOf } from './state.js'
import { expandTokens, type TokenSource } from './tokens.js'

/** The version that `Match version` sees. tsplay recognizes all keywords of this OpenSSH release. */
const version = 'OpenSSH_10.5'

/**
 * Whether a `Match` line applies to this host. Evaluation short-circuits, so an `exec` after a failed criterion does not run.
 * @throws ConnectError 'config'
 */
export function matchesBlock(state: Evaluation, line: ConfigLine): boolean {
  const words = line.words.flatMap((word) => {
    const [, name, value] = /^(!?\w+)=(.+)$/s.exec(word) ?? []
    return name === undefined || value === undefined ? [word] : [name, value]
  })
  if (words.length === 0) throw new ConnectError('config', `${line.place}: Match has no criterion`)
  let matched = true
  for (let index = 0; index < words.length; index++) {
    const negated = words[index]!.startsWith('!')
    const criterion = words[index]!.slice(negated ? 1 : 0).toLowerCase()
    const bare = bareCriterion(state, criterion)
    const value = bare === undefined ? words[++index] : ''
    if (value === undefined)
      throw new ConnectError('config', `${line.place}: Match ${criterion} has no value`)
    if (!matched) continue
    matched = (bare ?? matchesCriterion(state, criterion, value, line.place)) !== negated
  }
  return matched
}

/** Evaluates the criteria that have no argument. Returns undefined for all others. */
function bareCriterion(state: Evaluation, criterion: string): boolean | undefined {
  if (criterion === 'all') return true
  if (criterion === 'final') state.wantsFinal = true
  return criterion === 'final' || criterion === 'canonical' ? state.final : undefined
}

function matchesCriterion(state: Evaluation, criterion: string, value: string, place: string): boolean {
  const patterns = value.split(',')
  const { values, alias, context } = state
  // Unlike `Host` patterns, these are case-insensitive.
  const matchesName = (name: string): boolean =>
    matchesList(
      patterns.map((pattern) => pattern.toLowerCase()),
      name.toLowerCase(),
    )
  switch (criterion) {
    case 'host':
      return matchesName(values.has('hostname') ? hostNameOf(state) : state.host)
    case 'originalhost':
      return matchesName(alias)
    case 'user':
      return matchesList(patterns, values.get('user')?.[0] ?? context.login)
    case 'localuser':
      return matchesList(patterns, context.login)
    case 'tagged':
      return matchesList(patterns, values.get('tag')?.[0] ?? '')
    case 'sessiontype':
      return matchesList(patterns, 'exec')
    case 'command':
      return matchesList(patterns, '/bin/sh')
    case 'version':
      return matchesList(patterns, version)
    case 'localnetwork':
      return requireResult(
        hasAddressIn(patterns),
        `${place}: Match localnetwork takes networks, not '${value}'`,
      )
    case 'exec':
      return requireResult(
        context.matchExec(expandTokens(value, tokensOf(state))),
        `${place}: the command of Match exec could not be run, or did not end within 10 s`,
      )
    default:
      throw new ConnectError('config', `${place}: Match ${criterion} is not supported`)
  }
}

/** @throws ConnectError 'config' if the criterion could not be evaluated */
function requireResult(result: boolean | undefined, problem: string): boolean {
  if (result === undefined) throw new ConnectError('config', problem)
  return result
}

/** Returns the values of the %-tokens, based on the lines read so far. */
function tokensOf({ context, alias, values }: Evaluation): TokenSource {
  return {
    ...context,
    alias,
    address: hostNameOf({ values, alias }),
    port: Number(values.get('port')?.[0] ?? 22),
    user: values.get('user')?.[0] ?? context.login,
    hostKeyAlias: values.get('hostkeyalias')?.[0],
    jump: '',
  }
}
