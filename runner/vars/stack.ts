import { type Layer, rankOf, type Variable } from './layers.js'
import type { ValueType } from './typed.js'

/** A definition of a variable, with its precedence. */
export interface Definition {
  readonly variable: Variable
  readonly rank: number
}

/** An ordered set of layers that several scopes can share. */
export interface Stack {
  /** The layers, lowest precedence first. */
  readonly layers: readonly Layer[]
  /** Returns the definition with the highest precedence. */
  winnerOf(name: string): Definition | undefined
  typeIn(name: string): ValueType | undefined
}

const stacks = new WeakMap<readonly Layer[], Stack>()

/** Returns the cached stack for a list of layers. Caching is safe because neither the list nor its layers ever change. */
export function stackOf(layers: readonly Layer[]): Stack {
  return stacks.getOrInsertComputed(layers, newStack)
}

/** Creates an uncached stack, for layers that are used only once. */
export function newStack(layers: readonly Layer[]): Stack {
  return new SortedStack(layers)
}

/** Fewer layers are searched on each lookup. That includes those of a host, where stored answers would take 20 KiB. */
const minLayersToMemoize = 8

class SortedStack implements Stack {
  readonly layers: readonly Layer[]
  private readonly types: readonly NonNullable<Layer['types']>[]
  private readonly winners: Map<string, Definition | undefined> | undefined

  constructor(layers: readonly Layer[]) {
    this.layers = layers.length < 2 ? layers : [...layers].sort((a, b) => rankOf(a.name) - rankOf(b.name))
    this.winners = layers.length < minLayersToMemoize ? undefined : new Map()
    this.types = this.layers.flatMap(({ types }) => (types?.size ? [types] : []))
  }

  winnerOf(name: string): Definition | undefined {
    if (!this.winners) return this.search(name)
    const known = this.winners.get(name)
    if (known !== undefined || this.winners.has(name)) return known
    const winner = this.search(name)
    this.winners.set(name, winner)
    return winner
  }

  typeIn(name: string): ValueType | undefined {
    for (let index = this.types.length - 1; index >= 0; index--) {
      const type = this.types[index]!.get(name)
      if (type) return type
    }
    return undefined
  }

  private search(name: string): Definition | undefined {
    for (let index = this.layers.length - 1; index >= 0; index--) {
      const layer = this.layers[index]!
      const variable = layer.vars.get(name)
      if (variable) return { variable, rank: rankOf(layer.name) }
    }
    return undefined
  }
}

/** Combines two stacks. They must not have any precedence level in common. */
export class JoinedStack implements Stack {
  constructor(
    private readonly first: Stack,
    private readonly second: Stack,
  ) {}

  get layers(): readonly Layer[] {
    return [...this.first.layers, ...this.second.layers]
  }

  winnerOf(name: string): Definition | undefined {
    const one = this.first.winnerOf(name)
    const other = this.second.winnerOf(name)
    return one && (!other || one.rank > other.rank) ? one : other
  }

  typeIn(name: string): ValueType | undefined {
    return this.first.typeIn(name) ?? this.second.typeIn(name)
  }
}
