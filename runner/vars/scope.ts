import {
  constant,
  type Effects,
  EvaluationError,
  type Known,
  knownAs,
  PartialValueError,
  type Scope,
} from '../expression/compiled.js'
import type { RoleFunctions } from '../expression/functions.js'
import { hostVarsName, ownFactsName } from '../expression/javascript/names.js'
import { isMapping, Undefined } from '../expression/jinja/values/values.js'
import { type Cache, getOrCompute, markVolatile, trackRead } from '../expression/variable-cache.js'
import { entriesOf, mappingOf, nameOfKey } from '../syntax/key-order.js'
import { type Layer, rankOf, type Variable } from './layers.js'
import { factsName } from './magic.js'
import { type Definition, newStack, type Stack, stackOf } from './stack.js'
import { typedValue, type ValueType } from './typed.js'

/** The winning definition of a variable, and the definitions that it overrides, highest precedence first. */
interface Explanation {
  readonly winner: Variable
  readonly overridden: readonly Variable[]
}

/** The variables of one host at one point in a play. */
export interface HostScope extends Scope {
  /** Returns the definitions of a variable, or undefined for a magic or undefined variable. */
  explain(name: string): Explanation | undefined
  /** Returns only the winning definition. */
  winner(name: string): Variable | undefined
  /**
   * Returns a scope with additional layers. Precedence still applies, so extra variables override a task's variables.
   * This is cheap enough to call for each loop item.
   */
  extend(layers: readonly Layer[]): HostScope
}

/** The available magic variables, each with a function that computes it. */
export type Magic = Pick<ReadonlyMap<string, () => unknown>, 'get' | 'has'> & {
  keys(): Iterable<string>
}

/** Called with each variable that is read, or with `allNames` when names are listed. May throw an `EvaluationError`. */
export type OnVariable = (name: string) => void

export const allNames = '*'

/**
 * Creates a scope that resolves `layers` by Ansible's precedence, with magic variables on top. Each variable is evaluated in this
 * scope on first use, and strings are converted to the type that a role's argument spec declares.
 * The scope assumes that its layers never change, so create a new one after `set_fact`.
 */
export function createScope(layers: readonly Layer[], magic: Magic, calls: Calls = {}): HostScope {
  return createSharingScope({ stack: stackOf(layers), magic, ...calls })
}

/** The functions and side effects that are available to the expressions of a scope. */
export type Calls = Pick<Scope, 'effects' | 'functions'>

/** The inputs of a scope that shares cached values with other scopes of its host. */
export interface ScopeSource extends Calls {
  /** All layers except the variables in `set`. */
  readonly stack: Stack
  readonly magic: Magic
  /** The values computed by earlier scopes. */
  readonly cache?: Cache | undefined
  /** Whether `remember` also stores the results of task templates in the cache. */
  readonly cachesTemplates?: boolean | undefined
  readonly onVariable?: OnVariable | undefined
  /** Called with the computed value of each templated variable. */
  readonly onComputed?: ((name: string, value: unknown) => void) | undefined
  /** Whether mapping variables are merged with lower-precedence definitions instead of replacing them. */
  readonly mergesMappings?: boolean | undefined
  /** The variables set by tasks. They are kept outside `stack` because most tasks change them. */
  readonly set?: Layer['vars'] | undefined
}

export function createSharingScope(source: ScopeSource): HostScope {
  return new VariableScope(source, undefined, undefined)
}

/** Merges mappings recursively. For all other values, `strong` wins. */
export function mergeDeeply(weak: unknown, strong: unknown): unknown {
  if (!isMapping(weak) || !isMapping(strong)) return strong
  const both = entriesOf(strong).map(([key, value]): [unknown, unknown] => [
    key,
    Object.hasOwn(weak, nameOfKey(key)) ? mergeDeeply(weak[nameOfKey(key)], value) : value,
  ])
  return mappingOf([...entriesOf(weak), ...both])
}

/** Returns a partial value without its undefined members. */
export function definedMembers(value: unknown): unknown {
  const keep = (inner: unknown): unknown[] => (inner instanceof Undefined ? [] : [definedMembers(inner)])
  if (Array.isArray(value)) return value.flatMap(keep)
  if (!isMapping(value)) return value
  return mappingOf(
    entriesOf(value).flatMap(([key, inner]) => keep(inner).map((each) => [key, each] as const)),
  )
}

const setRank = rankOf('set-fact')

/** A root scope or an extension of one. An extension has the `added` layers and shares the root's `source`. */
class VariableScope implements HostScope {
  private readonly values = new Map<string, Known | undefined>()
  private active: string[] | undefined
  private cachedNames: ReadonlySet<string> | undefined

  constructor(
    private readonly source: ScopeSource,
    private readonly parent: VariableScope | undefined,
    private readonly added: Stack | undefined,
  ) {}

  get effects(): Effects | undefined {
    return this.source.effects
  }

  get functions(): RoleFunctions | undefined {
    return this.source.functions
  }

  lookup(name: string): Known | undefined {
    const { onVariable } = this.source
    try {
      onVariable?.(name)
      const known = this.find(name)
      if (name !== hostVarsName) trackRead(this, name, known)
      return known
    } catch (error) {
      // The expression may catch the error, so its result must not be cached.
      markVolatile()
      throw error
    }
  }

  names(): Iterable<string> {
    markVolatile()
    this.source.onVariable?.(allNames)
    this.cachedNames ??= new Set([
      ...(this.parent?.names() ?? this.source.magic.keys()),
      ...this.ownLayers().flatMap((layer) => [...layer.vars.keys()]),
    ])
    return this.cachedNames
  }

  winner(name: string): Variable | undefined {
    return this.source.magic.has(name) ? undefined : this.winnerOf(name)?.variable
  }

  explain(name: string): Explanation | undefined {
    const winner = this.winner(name)
    if (!winner) return undefined
    const all = this.definitionsOf(name)
    // Deduplicate, because a role's definition can be visible both through the play and through the role's tasks.
    return { winner, overridden: [...new Set(all.map(({ variable }) => variable))].slice(1) }
  }

  extend(layers: readonly Layer[]): HostScope {
    return new VariableScope(this.source, this, newStack(layers))
  }

  withValues(values: Readonly<Record<string, unknown>>): Scope {
    const origin = { layer: 'loop-vars' } as const
    const vars = new Map(
      Object.entries(values).map(([name, value]) => [name, { value: constant(value), origin }]),
    )
    return this.extend([{ name: origin.layer, vars }])
  }

  remember(key: object, compute: () => unknown): Known | undefined {
    const { cache, cachesTemplates } = this.source
    return cache && cachesTemplates ? getOrCompute(cache, key, this, compute) : undefined
  }

  private find(name: string): Known | undefined {
    const known = this.values.get(name)
    if (known || this.values.has(name)) return known
    const found = this.magicOf(name) ?? this.valueOf(name)
    this.values.set(name, found)
    return found
  }

  /** Computes a magic variable once in the root scope, which shares it with its extensions. */
  private magicOf(name: string): Known | undefined {
    const { magic } = this.source
    if (this.parent) return magic.has(name) ? this.parent.find(name) : undefined
    const compute = magic.get(name)
    return compute && { value: compute() }
  }

  private valueOf(name: string): Known | undefined {
    const variable = this.winnerOf(name === ownFactsName ? factsName : name)?.variable
    if (!variable) return undefined
    const { constant } = variable.value
    const resolved = constant ?? this.evaluateVariable(name, variable)
    const known = this.source.mergesMappings ? this.merged(name, resolved) : resolved
    if (!constant) this.source.onComputed?.(name, known.value)
    const type = typeof known.value === 'string' ? this.typeOf(name) : undefined
    return type ? { value: typedValue(known.value, type) } : known
  }

  /** Merges a mapping with its lower-precedence definitions, stopping at the first one that is not a mapping. */
  private merged(name: string, winning: Known): Known {
    let value = winning.exact ?? winning.value
    if (!isMapping(value)) return winning
    for (const variable of this.explain(name)?.overridden ?? []) {
      const weaker = variable.value.constant ?? this.evaluateVariable(name, variable)
      if (!isMapping(weaker.value)) break
      value = mergeDeeply(weaker.exact ?? weaker.value, value)
    }
    return knownAs(value)
  }

  /** Evaluates a variable. On a circular reference, throws an error that shows the cycle. */
  private evaluateVariable(name: string, variable: Variable): Known {
    this.active ??= []
    const { active } = this
    const start = active.indexOf(name)
    if (start >= 0) {
      const chain = [...active.slice(start), name].join(' → ')
      throw new EvaluationError(`circular variable reference: ${chain}`, variable.value.span)
    }
    active.push(name)
    try {
      const { cache } = this.source
      if (cache) return getOrCompute(cache, variable, this, () => variable.value.evaluate(this))
      return knownAs(variable.value.evaluate(this))
    } catch (error) {
      if (!(error instanceof PartialValueError)) throw error
      if (error.isOfVariable || this.source.mergesMappings)
        throw new EvaluationError(error.message, error.span, error.hint)
      this.source.onComputed?.(name, definedMembers(error.partial))
      error.isOfVariable = true
      throw error
    } finally {
      active.pop()
    }
  }

  private winnerOf(name: string): Definition | undefined {
    if (this.parent) {
      const inherited = this.parent.winnerOf(name)
      const local = this.added!.winnerOf(name)
      return local && (!inherited || local.rank >= inherited.rank) ? local : inherited
    }
    const found = this.source.stack.winnerOf(name)
    const variable = this.source.set?.get(name)
    return variable && (!found || setRank >= found.rank) ? { variable, rank: setRank } : found
  }

  /** Returns all definitions of a name, highest precedence first. */
  private definitionsOf(name: string): Definition[] {
    const localDefinitions = this.ownLayers().flatMap((layer): Definition[] => {
      const variable = layer.vars.get(name)
      return variable ? [{ variable, rank: rankOf(layer.name) }] : []
    })
    return [...localDefinitions.reverse(), ...(this.parent?.definitionsOf(name) ?? [])].sort(
      (a, b) => b.rank - a.rank,
    )
  }

  private typeOf(name: string): ValueType | undefined {
    return this.parent
      ? (this.added!.typeIn(name) ?? this.parent.typeOf(name))
      : this.source.stack.typeIn(name)
  }

  private ownLayers(): readonly Layer[] {
    if (this.added) return this.added.layers
    const { stack, set } = this.source
    return set ? [...stack.layers, { name: 'set-fact', vars: set }] : stack.layers
  }
}
