import { compileFunction } from 'node:vm'
import { didYouMean } from '../../errors.js'
import type { Problem } from '../../problems.js'
import type { Span } from '../../source.js'
import { EvaluationError, ProblemError, type Scope } from '../compiled.js'
import { isLazy, reveal, seal } from '../data.js'
import { helperFunctions } from '../helpers.js'
import { beforeCall, beforeImpure } from '../purity.js'
import { varsName } from './names.js'

type Code = (...values: unknown[]) => unknown

/**
 * Wraps JavaScript source in a function whose parameters are its free names. Compilation is deferred until first use,
 * because most expressions of a large playbook are validated but never run.
 */
export function lazyCode(body: string, names: readonly string[], filename: string): (scope: Scope) => Code {
  let code: Code | undefined
  const isVolatile = /\b(?:Date|random)\b/.test(body)
  return (scope) => {
    if (isVolatile) beforeImpure(scope, 'volatile')
    code ??= compileFunction(`'use strict';${body}`, [...names], { filename }) as Code
    return code
  }
}

/**
 * Resolves a free name to `vars`, a helper, a variable or a role function.
 * @param spanOf returns the location of the name; called only to report an error
 * @throws EvaluationError if the name is not defined
 */
export function resolveName(
  name: string,
  scope: Scope,
  spanOf?: (name: string) => Span | undefined,
): unknown {
  if (name === varsName) return varsView(scope)
  const helper = helperFunctions.get(name)
  if (helper) {
    beforeCall(scope, 'helper', name)
    return helper
  }
  const found = scope.lookup(name)
  if (found) return toReadOnly(found.value)
  const call = scope.functions?.get(name)
  if (call) {
    if (!call.isPure) beforeImpure(scope, 'effect')
    return call
  }
  const suggestion = didYouMean(name, [
    ...scope.names(),
    ...helperFunctions.keys(),
    ...(scope.functions?.keys() ?? []),
  ])
  const hint = suggestion
    ? `did you mean ${suggestion}?`
    : `if it may be absent, write vars.${name} ?? a default`
  throw new EvaluationError(`nothing defines the variable ${name}`, spanOf?.(name), hint)
}

/** Seals a value and reveals its secrets. Lazy views, such as `hostvars`, are returned unchanged. */
function toReadOnly(value: unknown): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value
  return isLazy(value) ? value : reveal(seal(value))
}

/** Returns a read-only view of all variables, in which unknown names are `undefined`. */
function varsView(scope: Scope): object {
  const get = (name: string | symbol): unknown => {
    const found = typeof name === 'string' ? scope.lookup(name) : undefined
    return found && toReadOnly(found.value)
  }
  const has = (name: string | symbol) => typeof name === 'string' && [...scope.names()].includes(name)
  const throwReadOnly = (): never => {
    throw new EvaluationError('variables cannot be changed')
  }
  return new Proxy(Object.create(null) as object, {
    get: (_, name) => get(name),
    has: (_, name) => has(name),
    ownKeys: () => [...new Set(scope.names())],
    getOwnPropertyDescriptor: (_, name) =>
      has(name) ? { value: get(name), enumerable: true, configurable: true, writable: false } : undefined,
    set: throwReadOnly,
    defineProperty: throwReadOnly,
    deleteProperty: throwReadOnly,
    setPrototypeOf: throwReadOnly,
  })
}

const nativeErrors = new Set<unknown>([
  Error,
  TypeError,
  RangeError,
  ReferenceError,
  SyntaxError,
  URIError,
  EvalError,
])

/**
 * Converts a native exception from an expression to an `EvaluationError` with a location and a hint. tsplay's errors
 * pass through, such as a nested undefined variable or a value that an earlier task has not produced.
 */
export function explainError(error: unknown, code: string, span: Span | undefined): unknown {
  if (error instanceof EvaluationError)
    return error.span || !span ? error : new EvaluationError(error.message, span, error.hint)
  if (error instanceof Error && 'problems' in error && error.problems)
    return new ProblemError(error.message, span, error.problems as readonly Problem[])
  const isNative = !(error instanceof Error) || nativeErrors.has(error.constructor)
  if (!isNative) return error
  const message = error instanceof Error ? error.message : String(error)
  const shown = code.trim().replace(/\s+/g, ' ')
  const truncated = shown.length > 80 ? `${shown.slice(0, 79)}…` : shown
  return new EvaluationError(`${message} in ${truncated}`, span, errorHint(message))
}

function errorHint(message: string): string | undefined {
  if (/read only property|object is not extensible|Cannot delete property/.test(message))
    return 'variables cannot be changed: copy first, as in [...list].sort()'
  if (/^Cannot read properties of (?:undefined|null)/.test(message))
    return 'if it may be absent, write a?.b and give a default with ??'
  return undefined
}
