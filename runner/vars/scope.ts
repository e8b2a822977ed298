import {
  constant,
  type Effects,
  EvaluationError,
  type Known,
  knownAs,
  type Scope,
} from '../expression/compiled.js'
import type { RoleFunctions } from '../expression/functions.js'
import { hostVarsName, ownFactsName } from '../expression/javascript/names.js'
import { isMapping } from '../expression/jinja/values/values.js'
import { type Cache, looked, markVolatile, remembered } from '../expression/variable-cache.js'
import { type Layer, rankOf, type Variable } from './layers.js'
import { factsName } from './magic.js'
import { type Definition, newStack, type Stack, stackOf } from './stack.js'
import { typedValue, type ValueType } from './typed.js'

/** Which definition of a variable wins, and which ones it hides, the strongest first. */
interface Explanation {
  readonly winner: Variable
  readonly hidden: readonly Variable[]
}

/** The variables of one host at one place in a play. */
export interface HostScope extends Scope {
  /** Where a variable comes from; `undefined` for magic variables and for names that nothing defines. */
  explain(name: string): Explanation | undefined
  /**
   * This scope with more layers, each in its place of the order: extra vars still win over a task's. Cheap: a loop
   * makes one for each item.
   */
  extend(layers: readonly Layer[]): HostScope
}

/** The magic variables that there are, and how each is computed. */
export type Magic = Pick<ReadonlyMap<string, () => unknown>, 'get' | 'has'> & {
  keys(): Iterable<string>
}

/** Told each variable that is asked for; `allNames` where it was asked which there are. It may refuse by an EvaluationError. */
export type OnVariable = (name: string) => void

export const allNames = '*'

/**
 * The variables of `layers` by Ansible's precedence, and the magic ones above all. A variable is evaluated when it is
 * first looked up, and sees all others as they are in this scope; text becomes what an argument spec in sight says that
 * the variable is. The layers are taken as they are: after `set_fact`, make a new scope.
 */
export function createScope(layers: readonly Layer[], magic: Magic, calls: Calls = {}): HostScope {
  return createSharingScope({ stack: stackOf(layers), magic, ...calls })
}

/** What the expressions of a scope may call. */
export type Calls = Pick<Scope, 'effects' | 'functions'>

/** What a scope is made of that shares values with others of its host. */
export interface ScopeSource extends Calls {
  /** All layers but that of `set`. */
  readonly stack: Stack
  readonly magic: Magic
  /** Values that earlier scopes have computed. */
  readonly cache?: Cache | undefined
  /** The cache also keeps the templates of tasks that ask for it. */
  readonly cachesTemplates?: boolean | undefined
  readonly onVariable?: OnVariable | undefined
  /** Receives the value of each variable that is a template. */
  readonly onComputed?: ((name: string, value: unknown) => void) | undefined
  /** A variable that is a mapping is merged into the weaker ones of its name. */
  readonly mergesMappings?: boolean | undefined
  /** What tasks have set: a layer of its own, since it is another after most tasks. */
  readonly set?: Layer['vars'] | undefined
}

export function createSharingScope(source: ScopeSource): HostScope {
  return new VariableScope(source, undefined, undefined)
}

/** Mappings are merged at every depth; of other values, the stronger one counts. */
export function mergeDeeply(weak: unknown, strong: unknown): unknown {
  if (!isMapping(weak) || !isMapping(strong)) return strong
  const both = Object.entries(strong).map(([key, value]) => [
    key,
    Object.hasOwn(weak, key) ? mergeDeeply(weak[key], value) : value,
  ])
  return { ...weak, ...Object.fromEntries(both) }
}

const setRank = rankOf('set-fact')

/** A scope, or one that extends another: then it has the layers that were added, and the source of the first one. */
class VariableScope implements HostScope {
  private readonly values = new Map<string, Known | undefined>()
  private active: string[] | undefined
  private known: ReadonlySet<string> | undefined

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
      if (name !== hostVarsName) looked(this, name, known)
      return known
    } catch (error) {
      // An expression may get over it.
      markVolatile()
      throw error
    }
  }

  names(): Iterable<string> {
    markVolatile()
    this.source.onVariable?.(allNames)
    this.known ??= new Set([
      ...(this.parent?.names() ?? this.source.magic.keys()),
      ...this.ownLayers().flatMap((layer) => [...layer.vars.keys()]),
    ])
    return this.known
  }

  explain(name: string): Explanation | undefined {
    const winner = this.source.magic.has(name) ? undefined : this.definitionOf(name)?.variable
    if (!winner) return undefined
    const all = () => this.definitionsOf(name)
    return {
      winner,
      get hidden() {
        // One definition may be in sight by two ways: a role's, in its play and in its own tasks.
        return [...new Set(all().map(({ variable }) => variable))].slice(1)
      },
    }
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
    return cache && cachesTemplates ? remembered(cache, key, this, compute) : undefined
  }

  private find(name: string): Known | undefined {
    if (!this.values.has(name)) this.values.set(name, this.magicOf(name) ?? this.valueOf(name))
    return this.values.get(name)
  }

  /** Magic variables are computed once for a scope and those that extend it. */
  private magicOf(name: string): Known | undefined {
    const { magic } = this.source
    if (this.parent) return magic.has(name) ? this.parent.find(name) : undefined
    const compute = magic.get(name)
    return compute && { value: compute() }
  }

  private valueOf(name: string): Known | undefined {
    const variable = this.definitionOf(name === ownFactsName ? factsName : name)?.variable
    if (!variable) return undefined
    const { constant } = variable.value
    const own = constant ?? this.guarded(name, variable)
    const known = this.source.mergesMappings ? this.merged(name, own) : own
    if (!constant) this.source.onComputed?.(name, known.value)
    const type = typeof known.value === 'string' ? this.typeOf(name) : undefined
    return type ? { value: typedValue(known.value, type) } : known
  }

  /** The weaker definitions count down to the first that is no mapping. */
  private merged(name: string, own: Known): Known {
    let value = own.exact ?? own.value
    if (!isMapping(value)) return own
    for (const variable of this.explain(name)?.hidden ?? []) {
      const weaker = variable.value.constant ?? this.guarded(name, variable)
      if (!isMapping(weaker.value)) break
      value = mergeDeeply(weaker.exact ?? weaker.value, value)
    }
    return knownAs(value)
  }

  /** Evaluates a variable; if it needs itself, tells by which way. */
  private guarded(name: string, variable: Variable): Known {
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
      if (cache) return remembered(cache, variable, this, () => variable.value.evaluate(this))
      return knownAs(variable.value.evaluate(this))
    } finally {
      active.pop()
    }
  }

  private definitionOf(name: string): Definition | undefined {
    if (this.parent) {
      const above = this.parent.definitionOf(name)
      const mine = this.added!.winnerOf(name)
      return mine && (!above || mine.rank >= above.rank) ? mine : above
    }
    const found = this.source.stack.winnerOf(name)
    const variable = this.source.set?.get(name)
    return variable && (!found || setRank >= found.rank) ? { variable, rank: setRank } : found
  }

  /** All definitions of a name, the strongest first. */
  private definitionsOf(name: string): Definition[] {
    const own = this.ownLayers().flatMap((layer): Definition[] => {
      const variable = layer.vars.get(name)
      return variable ? [{ variable, rank: rankOf(layer.name) }] : []
    })
    return [...own.reverse(), ...(this.parent?.definitionsOf(name) ?? [])].sort((a, b) => b.rank - a.rank)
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
