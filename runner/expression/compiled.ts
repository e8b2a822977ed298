import type { Diagnostic } from '../errors.js'
import type { Problem } from '../problems.js'
import type { Span } from '../source.js'
import { withoutFloats } from './float.js'
import type { RoleFunctions } from './functions.js'
import type { JinjaPlugins } from './plugins.js'

/** An evaluated value. */
export interface Known {
  readonly value: unknown
  /** The value for Jinja. Set only if it contains floats that print as `8.0`. */
  readonly exact?: unknown
}

/** `volatile`: the result may differ between calls. `effect`: the call may also change something. */
export type Impurity = 'volatile' | 'effect'

/** Allows or forbids the impure calls of expressions: see effects.ts. */
export interface Effects {
  /** @throws if the call must not happen now */
  before(impurity: Impurity): void
  /** Shows a warning to the user. Call `before` first. */
  readonly warn?: ((text: string) => void) | undefined
  /** The number of calls that had side effects or were forbidden. */
  readonly count: number
}

interface Origin {
  readonly layer: string
  readonly span?: Span | undefined
}

/** Resolves names during the evaluation of an expression. */
export interface Scope {
  /** Returns the value of a variable, evaluating it if it is a template. Returns `undefined` if it is not defined. */
  lookup(name: string): Known | undefined
  /** Returns all defined names, for `vars` and for "did you mean" hints. */
  names(): Iterable<string>
  /** The policy for impure calls. If absent, all calls are allowed. */
  readonly effects?: Effects | undefined
  readonly functions?: RoleFunctions | undefined
  /** Returns the highest-precedence definition of a variable. */
  explain?(name: string):
    | {
        /** The other definitions, by falling precedence. */
        readonly overridden?: readonly { readonly value: Compiled; readonly origin: Origin }[]
        readonly winner: { readonly value?: Compiled; readonly origin: Origin }
      }
    | undefined
  /** Returns a scope with additional variables. Templates in the existing variables can read them too. */
  withValues?(values: Readonly<Record<string, unknown>>): Scope
  /** Returns the result of `compute`, using the variable cache. Returns undefined if the scope does not cache this key. */
  remember?(key: object, compute: () => unknown): Known | undefined
}

/**
 * A compiled expression, template or constant. Only text from files on the controller is compiled. Values from hosts,
 * the command line and prompts are wrapped by `constant` and never evaluated.
 */
export interface Compiled {
  /** The variables and role functions that it references, excluding helpers and JavaScript globals. */
  readonly names: ReadonlySet<string>
  readonly span?: Span | undefined
  /** Returns the location of the first use of a name, if known. */
  readonly place?: ((name: string) => Span | undefined) | undefined
  /** Returns errors that evaluation is certain to raise. They are reported only if the run would use the value. */
  readonly problems?: (plugins: JinjaPlugins | undefined) => readonly Diagnostic[]
  /** Set if the value is plain data that needs no scope. */
  readonly constant?: Known
  /** The source value with its templates unevaluated. Set only for non-constant values. */
  readonly written?: unknown
  /** @throws EvaluationError */
  evaluate(scope: Scope): unknown
}

const noNames: ReadonlySet<string> = new Set()

/** A class, to keep instances small: most values in a large playbook are constants. */
class Constant implements Compiled {
  constructor(
    readonly value: unknown,
    readonly span: Span | undefined,
  ) {}

  get names(): ReadonlySet<string> {
    return noNames
  }

  get constant(): this {
    return this
  }

  evaluate(): unknown {
    return this.value
  }
}

class ConstantWithFloats extends Constant {
  constructor(
    value: unknown,
    span: Span | undefined,
    readonly exact: unknown,
  ) {
    super(value, span)
  }

  override evaluate(): unknown {
    return this.exact
  }
}

/** Wraps plain data in a `Compiled`. */
export function constant(value: unknown, span?: Span): Compiled {
  const known = knownAs(value)
  return 'exact' in known ? new ConstantWithFloats(known.value, span, value) : new Constant(value, span)
}

/** Wraps a value in the form that `Scope.lookup` returns. */
export function knownAs(value: unknown): Known {
  const plain = withoutFloats(value)
  return Object.is(plain, value) ? { value } : { value: plain, exact: value }
}

/** Returns the union of the names that the parts reference. */
export function namesOf(parts: readonly Compiled[]): ReadonlySet<string> {
  const partsWithNames = parts.filter((part) => part.names.size > 0)
  if (partsWithNames.length < 2) return partsWithNames[0]?.names ?? noNames
  return new Set(partsWithNames.flatMap((part) => [...part.names]))
}

/** Evaluating an expression or template failed, for example on an undefined name, a wrong type or an exception. */
export class EvaluationError extends Error {
  constructor(
    message: string,
    readonly span?: Span,
    readonly hint?: string,
  ) {
    super(message)
    this.name = 'EvaluationError'
  }
}

/** A Jinja template used an undefined variable or member. */
export class UndefinedValueError extends EvaluationError {}

/** Some members of a list or mapping are undefined. As in Ansible, Jinja can use the others. */
export class PartialValueError extends EvaluationError {
  /** Whether `partial` is the value of a variable that was read, and not that of the failed expression. */
  isOfVariable = false

  constructor(
    { message, span, hint }: Pick<EvaluationError, 'message' | 'span' | 'hint'>,
    /** The list or mapping, with an `Undefined` for each such member. */
    readonly partial: unknown,
  ) {
    super(message, span, hint)
  }
}

/** Returns the partial value of a variable that could not be read. Rethrows any other error. */
export function partialOf(error: unknown): unknown {
  if (error instanceof PartialValueError && error.isOfVariable) return error.partial
  throw error
}

/** The value exists but must not be read here. Defaults do not suppress this error. */
export class RefusedValueError extends EvaluationError {}

/** The function of a role has refused its input. The expression that called it is not at fault. */
export class ProblemError extends EvaluationError {
  constructor(
    message: string,
    span: Span | undefined,
    readonly problems: readonly Problem[],
  ) {
    super(message, span)
  }
}
