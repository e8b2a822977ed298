import { type Diagnostic, didYouMean } from '../../errors.js'
import type { Check, CheckInput, Finding, RunOutline } from '../../library/check.js'
import { documentedVariables } from '../../library/role-options.js'
import type { Span } from '../../source.js'
import { spanWithin } from '../../vars/place.js'
import type { Plan } from '../plays.js'
import type { Reader } from '../read/context.js'
import { readSettings, type Settings } from './settings.js'

/** A finding that repeats, for example on each host, is shown at this many places. */
const maxPlaces = 3

/**
 * Calls the role functions that the playbooks and roles list in `checks`, and reports their findings.
 * @param earlier the diagnostics so far. A setting that already has one gets no second.
 */
export function runChecks(plan: Plan, reader: Reader, run: RunOutline, earlier: readonly Diagnostic[]): void {
  if (reader.checks.size === 0) return
  const { inventory, library } = plan
  const settings = readSettings(plan, reader.extraVars)
  const input: CheckInput = {
    settings: [...settings.variables.keys()],
    settingOf: settings.settingOf,
    groups: new Map(
      [...inventory.groups].map(([name, { parents, hosts }]) => [
        name,
        { parents, ownHosts: hosts, hosts: inventory.hostsOf(name) },
      ]),
    ),
    documented: documentedVariables(),
    run,
  }
  const findings = [...reader.checks].flatMap(([name, span]) => {
    const check = library.functions.get(name) as Check | undefined
    try {
      if (check) return check(input)
      const guess = didYouMean(name, library.functions.keys())
      const hint = guess && `did you mean '${guess}'?`
      reader.report({ code: 'library', message: `no role has the function '${name}'`, span, hint })
    } catch (error) {
      reader.report({ code: 'library', message: `the check '${name}' failed: ${String(error)}`, span })
    }
    return []
  })
  const spanOf = (at: Finding['at'], path: Finding['path']): Span | undefined => {
    if (!at || !('name' in at)) return at && inventory.groups.get(at.group)?.span
    const variable = settings.variables.get(at)
    return variable && spanWithin(variable, path)
  }
  const isOwn = ({ code, at }: Finding): boolean =>
    code === 'no-effect' && at !== undefined && input.run.ownNames.has('name' in at ? at.name : at.group)
  const fresh = withoutReported(findings, settings, earlier).filter((finding) => !isOwn(finding))
  const repeats = Map.groupBy(fresh, ({ severity, message }) => `${severity} ${message}`)
  for (const same of repeats.values())
    for (const [index, { at, path, message, ...finding }] of same.slice(0, maxPlaces).entries()) {
      const hidden = index === maxPlaces - 1 ? same.length - maxPlaces : 0
      const prefix = at && 'name' in at && at.isExtra ? 'on the command line: ' : ''
      reader.report({
        ...finding,
        message: `${prefix}${message}${hidden > 0 ? ` (here, and in ${hidden} more)` : ''}`,
        span: finding.span ?? spanOf(at, path),
      })
    }
}

function withoutReported(
  findings: readonly Finding[],
  { variables }: Settings,
  earlier: readonly Diagnostic[],
): Finding[] {
  const keyOf = (name = '', span?: Span) => `${name} ${span?.start} ${span?.file.path}`
  const keysOf = (found: readonly Diagnostic[]) =>
    new Set(
      found
        .filter(({ code }) => code === 'bad-argument' || code === 'unused-variable')
        .map(({ message, span }) => keyOf(/'(\w+)/.exec(message)?.[1], span)),
    )
  const [all, errors] = [keysOf(earlier), keysOf(earlier.filter(({ severity }) => severity !== 'warning'))]
  return findings.filter(({ at, severity }) => {
    if (!at || !('name' in at)) return true
    // A warning does not stop the run, so it cannot replace an error.
    const reported = severity === 'warning' ? all : errors
    const variable = variables.get(at)
    return ![variable?.origin.span, variable?.value.span].some((span) => reported.has(keyOf(at.name, span)))
  })
}
