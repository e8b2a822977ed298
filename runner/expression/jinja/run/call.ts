import { didYouMean } from '../../../errors.js'
import type { JinjaPlugins } from '../../plugins.js'
import type { Definition, Host } from '../library/define.js'
import { filters } from '../library/filters.js'
import { isHashKind } from '../library/password-hash.js'
import { tests } from '../library/tests.js'
import { inPython } from '../values/plugin-errors.js'
import { defined, Missing, truth, Undefined, ValueError } from '../values/values.js'
import type { Frame, Options } from './frame.js'

const collections = /^(?:ansible\.(?:builtin|legacy|utils|netcommon|posix)|community\.general)\./

/** Strips a known collection prefix: `ansible.builtin.combine` becomes `combine`. */
export const shortName = (name: string): string => name.replace(collections, '')

export function callFilter(
  frame: Frame,
  name: string,
  value: unknown,
  positional: readonly unknown[],
  named: Options,
): unknown {
  return call(frame, filters, 'filter', name, value, positional, named)
}

export function callTest(
  frame: Frame,
  name: string,
  value: unknown,
  positional: readonly unknown[],
  named: Options,
): boolean {
  return truth(call(frame, tests, 'test', name, value, positional, named))
}

export function missingFunction(kind: 'filter' | 'test', name: string, plugins?: JinjaPlugins): ValueError {
  const suggestion = didYouMean(shortName(name), (kind === 'filter' ? filters : tests).keys())
  return new ValueError(
    `unknown ${kind} ${name}`,
    suggestion ? `did you mean ${suggestion}?` : plugins?.remedy(name),
  )
}

/** Whether the filter or test accepts an undefined operand, as `default` and `is defined` do. */
export const takesUndefined = (kind: 'filter' | 'test', name: string): boolean =>
  (kind === 'filter' ? filters : tests).get(shortName(name))?.takesUndefined === true

/** Whether a filter or test exists. If `plugins` is given, checking a name that is not built in starts Python. */
export const hasFunction = (kind: 'filter' | 'test', name: string, plugins?: JinjaPlugins): boolean =>
  (kind === 'filter' ? filters : tests).has(shortName(name)) || (plugins?.has(kind, name) ?? false)

function call(
  frame: Frame,
  table: ReadonlyMap<string, Definition>,
  kind: 'filter' | 'test',
  name: string,
  value: unknown,
  positional: readonly unknown[],
  named: Options,
): unknown {
  const short = table.has(name) ? name : shortName(name)
  const native =
    frame.context.isOwn?.(kind, name) || needsPython(short, positional, named) ? undefined : table.get(short)
  const definition = native ?? pluginOf(frame, kind, name)
  if (!definition.takesUndefined) {
    // Defer the error until the value is used, because `ternary` may discard it.
    if (kind === 'filter' && value instanceof Undefined && !(value instanceof Missing)) return value
    if (!(value instanceof Missing)) defined(value)
  }
  if (definition.isVolatile) frame.context.beforeVolatile?.()
  return definition.call(value, positional, named, new FrameHost(frame), name)
}

const needsPython = (name: string, [kind]: readonly unknown[], { hashtype = kind }: Options): boolean =>
  name === 'password_hash' && typeof hashtype === 'string' && !isHashKind(hashtype)

/** Returns a filter or test from the user's Ansible installation. @throws ValueError if there is none */
function pluginOf({ context }: Frame, kind: 'filter' | 'test', name: string): Definition {
  const plugins = context.plugins?.()
  if (!plugins?.has(kind, name))
    throw hasFunction(kind, name)
      ? new ValueError(`this use of the ${kind} ${name} needs Ansible`, plugins?.remedy(name))
      : missingFunction(kind, name, plugins)
  const variables = { variable: context.variable, names: () => context.variableNames?.() ?? [] }
  return {
    takesUndefined: false,
    parameters: [],
    call: (value, positional, named) =>
      inPython(kind, name, () => plugins.call(kind, name, value, positional, named, variables)),
  }
}

/** Provides the services that filters such as `map` and `from_yaml` need. */
class FrameHost implements Host {
  constructor(private readonly frame: Frame) {}

  get parseYaml() {
    return this.frame.context.parseYaml
  }
  get controller() {
    return this.frame.context.controller
  }
  filter(name: string, value: unknown, positional: readonly unknown[], named: Options): unknown {
    return callFilter(this.frame, name, value, positional, named)
  }
  test(name: string, value: unknown, positional: readonly unknown[], named: Options): boolean {
    return callTest(this.frame, name, value, positional, named)
  }
}
