import { commandLine } from '../../advice.js'
import type { ItemResult, ShownProblem } from '../../events.js'
import { asProblem, type Place, type Reason, type Remedy, refusal } from '../../problems.js'
import { playbookVariables } from '../../run-names.js'
import { codeFrame, formatPosition, type Span } from '../../source.js'
import { type ConnectErrorCode, isNoAnswer } from '../../transport/transport.js'
import { spanWithin } from '../../vars/place.js'
import type { HostScope } from '../../vars/scope.js'
import type { ItemOutcome, TaskRun } from './task-run.js'

/** The failures to connect that may pass without a change of the command or of the user's files. */
const transientCodes: readonly ConnectErrorCode[] = [
  'dns',
  'refused',
  'timeout',
  'unreachable',
  'proxy',
  'closed',
  'locked',
]

const acceptKeys: Remedy = {
  text: 'Compare each fingerprint with that of the host, and then accept the keys',
  repeat: true,
  flags: ['--host-key-checking', 'accept-new'],
}

/** The layers in which users set the variables of roles. */
const settingLayers = /(?:group|host|extra)-vars|^vars-files$/

type ScopeOf = (host: string | undefined) => HostScope

function spanOf({ setting, path, host }: Place, scopeOf: ScopeOf): Span | undefined {
  const variable = scopeOf(host).winner(setting)
  return variable && settingLayers.test(variable.origin.layer) ? spanWithin(variable, path) : undefined
}

/** Finds the place of a problem in the user's files, and spells its commands. */
export function shownProblem(reason: Reason, scopeOf?: ScopeOf): ShownProblem {
  const { code, cause, place, remedies = [] } = asProblem(reason)
  const span = place && scopeOf && spanOf(place, scopeOf)
  return {
    ...(code !== undefined && { code }),
    cause,
    ...(span && { at: formatPosition(span), frame: codeFrame(span) }),
    remedies: remedies.map(({ text, lines, repeat, ...command }) => ({
      text,
      ...(lines && { lines }),
      ...((repeat || command.command !== undefined) && { command: commandLine(command) }),
    })),
  }
}

/** Returns the problems or warnings of an item. A shipped task foresees an unusable host, a refusal, and each failure with a code. */
export function problemFields(
  { task, batch }: Pick<TaskRun, 'task' | 'batch'>,
  { status, reasons, failedIn, message = '', hint, connectError, problemCode }: ItemOutcome,
  scopeOf: ScopeOf,
): Pick<ItemResult, 'problems' | 'warnings' | 'isTransient'> {
  if (status === 'ok' || status === 'changed' || !failedIn)
    return reasons ? { warnings: reasons.map((reason) => shownProblem(reason, scopeOf)) } : {}
  const given = reasons
    ?.map(asProblem)
    .map((each) => shownProblem({ ...each, code: each.code ?? (each.place && 'wrong-setting') }, scopeOf))
  const code = connectError ? `connect-${connectError}` : problemCode
  const ofMessage = (...remedies: (string | Remedy)[]): ShownProblem[] => [
    shownProblem({ ...refusal(message, ...remedies), code }),
  ]
  const ways = isNoAnswer(connectError) && scopeOf(undefined).lookup(playbookVariables.noAnswer)?.value
  if (Array.isArray(ways))
    return {
      problems: ofMessage(...(hint ? [`hint: ${hint}`] : []), ...ways),
      // The user needs the command for a retry, unless a remedy has it.
      ...(ways.length > 0 && !ways.some((way: Remedy) => way.repeat) && { isTransient: true }),
    }
  // The gathering of facts belongs to its play.
  const isShipped = task.isShipped ?? batch.play.isShipped
  const isRefusal = task.action.kind === 'control'
  if (!given && !((code !== undefined || failedIn === 'connection' || isRefusal) && isShipped)) return {}
  if (connectError === 'host-key-unknown') return { problems: ofMessage(acceptKeys) }
  const problems = given ?? ofMessage()
  const last = problems.at(-1)
  const isTransient = connectError ? transientCodes.includes(connectError) : !given && !isRefusal && !!code
  return {
    problems:
      last && hint
        ? problems.with(-1, { ...last, remedies: [...last.remedies, { text: `hint: ${hint}` }] })
        : problems,
    ...(isTransient && { isTransient }),
  }
}
