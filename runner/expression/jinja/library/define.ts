import { toText } from '../values/text.js'
import { defined, fail, toNumber, truth } from '../values/values.js'

type Options = Readonly<Record<string, unknown>>

/** The controller's files and environment, which some filters and tests read. */
export interface Controller {
  environment(name: string): string | undefined
  readonly home: string
  /** Follows symlinks. Returns `null` if the path does not exist. */
  kindOf(path: string): 'file' | 'directory' | 'other' | null
  isLink(path: string): boolean
  inodeOf(path: string): { readonly dev: number; readonly ino: number } | undefined
  realPath(path: string): string
  /** Returns the sorted paths that match a pattern with `*`, `?` and `[…]`. */
  glob(pattern: string): readonly string[]
}

/** The services that the running template provides to filters and tests. */
export interface Host {
  readonly parseYaml: (text: string) => unknown
  readonly controller: Controller
  filter(name: string, value: unknown, positional: readonly unknown[], named: Options): unknown
  test(name: string, value: unknown, positional: readonly unknown[], named: Options): boolean
}

/** The arguments of a call, keyed by parameter name. */
export class CallArguments {
  constructor(
    private readonly values: ReadonlyMap<string, unknown>,
    /** Extra positional arguments, like Python's `*args`. */
    readonly rest: readonly unknown[],
    /** Extra keyword arguments, like Python's `**kwargs`. */
    readonly others: Options,
    readonly host: Host,
  ) {}

  /** Returns the argument, or the fallback if it was omitted. @throws UndefinedError */
  get(name: string, fallback?: unknown): unknown {
    return this.values.has(name) ? defined(this.values.get(name)) : fallback
  }
  text(name: string, fallback = ''): string {
    return toText(this.get(name, fallback))
  }
  number(name: string, fallback: number): number {
    return toNumber(this.get(name, fallback))
  }
  /** Returns the argument, which must be one of `choices`. The first is the default. @throws ValueError otherwise */
  choice<const T extends string>(name: string, choices: readonly T[]): T {
    const value = this.get(name) ?? choices[0]
    return (
      choices.find((each) => each === value) ??
      fail(`${name} must be one of ${choices.join(', ')}, not '${toText(value)}'`)
    )
  }
  flag(name: string, fallback = false): boolean {
    return truth(this.get(name, fallback))
  }
}

export interface Definition {
  /** Whether the operand may be undefined, as for `default` and `is defined`. */
  readonly takesUndefined: boolean
  /** Whether the result depends on files, the clock or random numbers. Otherwise it may be cached and computed early. */
  readonly isVolatile?: true
  /** The parameter names. A unit test checks that the implementation reads each one. */
  readonly parameters: readonly string[]
  call(value: unknown, positional: readonly unknown[], named: Options, host: Host, name: string): unknown
}

const noValues: ReadonlyMap<string, unknown> = new Map()
const noOptions: Options = {}

function isEmpty(named: Options): boolean {
  for (const _ in named) return false
  return true
}

export type Run = (value: unknown, given: CallArguments) => unknown

/**
 * Defines a pure filter or test: its result depends only on its arguments and the environment variables.
 * @param parameters space-separated parameter names. As in Python, `*` accepts extra positional arguments, names after it
 * are keyword-only, and `**` accepts extra keyword arguments. `name=value` accepts only that value, for options whose
 * other values are not implemented. Any other argument is an error.
 */
export function define(parameters: string, run: Run, { takesUndefined = false } = {}): Definition {
  const all = parameters.split(' ').filter(Boolean)
  const [takesRest, takesOthers] = [all.includes('*'), all.includes('**')]
  const declared = new Map(
    all
      .filter((word) => !word.startsWith('*'))
      .map((word) => word.split('=') as [string, string?])
      .map(([key, only]) => [key, only]),
  )
  const names = [...declared.keys()]
  const count = takesRest ? all.indexOf('*') : names.length
  return {
    takesUndefined,
    parameters: names.filter((key) => declared.get(key) === undefined),
    call(value, positional, named, host, name) {
      // Fast path: most calls have no arguments.
      if (positional.length === 0 && isEmpty(named))
        return run(value, new CallArguments(noValues, [], noOptions, host))
      if (!takesRest && positional.length > names.length)
        fail(`${name} takes ${names.length || 'no'} argument${names.length === 1 ? '' : 's'}`)
      const values = new Map<string, unknown>()
      for (const [index, argument] of positional.slice(0, count).entries())
        values.set(names[index]!, argument)
      const others: [string, unknown][] = []
      for (const [key, argument] of Object.entries(named)) {
        if (values.has(key)) fail(`${name} got the argument ${key} twice`)
        if (names.includes(key)) values.set(key, argument)
        else if (takesOthers) others.push([key, argument])
        else
          fail(
            `${name} does not take the argument ${key}${names.length > 0 ? `: it takes ${names.join(', ')}` : ''}`,
          )
      }
      for (const [key, argument] of values) {
        const supportedValue = declared.get(key)
        if (supportedValue !== undefined && toText(argument) !== supportedValue)
          fail(`${name} supports only ${key}=${supportedValue}`)
      }
      return run(value, new CallArguments(values, positional.slice(count), Object.fromEntries(others), host))
    },
  }
}

/** Defines a filter or test that reads files, the clock or random numbers. */
export const defineVolatile = (parameters: string, run: Run): Definition => ({
  ...define(parameters, run),
  isVolatile: true,
})

/** @throws ValueError naming the first unknown option */
export function checkOptions(owner: string, options: Options, known: readonly string[]): void {
  const unknown = Object.keys(options).find((key) => !known.includes(key))
  if (unknown !== undefined)
    fail(
      `${owner} does not take the option ${unknown}${known.length > 0 ? `: it takes ${known.join(', ')}` : ''}`,
    )
}
