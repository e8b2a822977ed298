import type { Difference } from '../events.js'
import { parseJson } from '../expression/float.js'
import { isMapping, type Mapping } from '../expression/jinja/values/values.js'
import { checkJsonLimits } from '../json.js'
import { type Completed, ModuleFailure, type ResultFields } from '../modules/kit/module.js'
import { linesOf } from '../modules/kit/outcome.js'

/** The result of a Python module. */
export interface ModuleResult {
  readonly status: 'ok' | 'changed' | 'skipped' | 'failed'
  /** The fields that Ansible would register. */
  readonly fields: ResultFields
  readonly differences: readonly Difference[]
  readonly facts: Mapping | undefined
}

const secretsLine = /\ntsplay: secrets (.*)\n/

/** Whether a field is meant only for Ansible's engine. `invocation` merely repeats the arguments. */
const isInternal = (key: string): boolean =>
  key.startsWith('_ansible_') || ['invocation', 'exception', 'deprecations', 'warnings'].includes(key)

/** Parses a module's output. @throws ModuleFailure if the module printed no result */
export function readResult(
  name: string,
  completed: Completed,
  registerSecrets: (secrets: readonly unknown[]) => void,
): ModuleResult {
  const printed = completed.stdout.toString('utf8')
  registerSecrets([parse(secretsLine.exec(printed)?.[1])].flat())
  const stdout = printed.replace(secretsLine, '')
  const result = parse(/^\{.*\}(?=\s*$)/ms.exec(stdout)?.[0]) ?? parse(stdout.match(/^\{.*\}$/gm)?.at(-1))
  if (!isMapping(result)) throw noResultFailure(name, stdout, completed)
  const warnings = [result.warnings ?? []].flat().map(warningText)
  const fields = {
    ...Object.fromEntries(Object.entries(result).filter(([key]) => !isInternal(key))),
    ...linesField(result, 'stdout'),
    ...linesField(result, 'stderr'),
    ...(warnings.length > 0 && { warnings }),
  }
  const failed = result.failed ?? ![undefined, 0, '0'].includes(result.rc as number)
  return {
    status: failed ? 'failed' : result.skipped ? 'skipped' : result.changed ? 'changed' : 'ok',
    fields,
    differences: [result.diff]
      .flat()
      .filter(isMapping)
      .flatMap((diff) => differenceOf(name, diff)),
    facts: !failed && isMapping(result.ansible_facts) ? result.ansible_facts : undefined,
  }
}

function parse(text: string | undefined): unknown {
  try {
    if (text === undefined) return undefined
    checkJsonLimits(text)
    return parseJson(text)
  } catch {
    return undefined
  }
}

function noResultFailure(
  name: string,
  stdout: string,
  { code, stderr, truncated }: Completed,
): ModuleFailure {
  if (truncated) return new ModuleFailure(`the result of ${name} is too large`)
  const stderrText = stderr.toString('utf8').trim()
  const cause = stderrText.split('\n').at(-1) || `exit code ${code}`
  return new ModuleFailure(`${name} ended without a result: ${cause}`, {
    rc: code,
    module_stdout: stdout,
    module_stderr: stderrText,
  })
}

/** Returns a warning's text. Since ansible-core 2.19, warnings are objects instead of strings. */
const warningText = (warning: unknown): string =>
  String(isMapping(warning) && isMapping(warning.event) ? warning.event.msg : warning)

function linesField(result: Mapping, stream: 'stdout' | 'stderr'): ResultFields {
  const text = result[stream]
  if (typeof text !== 'string' || `${stream}_lines` in result) return {}
  return { [`${stream}_lines`]: linesOf(text) }
}

function differenceOf(name: string, diff: Mapping): Difference[] {
  const text = (value: unknown): string =>
    typeof value === 'string'
      ? value
      : value === undefined || value === null
        ? ''
        : `${JSON.stringify(value, null, 2)}\n`
  const [before, after] = [text(diff.before), text(diff.after ?? diff.prepared)]
  return before === after ? [] : [{ subject: String(diff.after_header ?? name), before, after }]
}
