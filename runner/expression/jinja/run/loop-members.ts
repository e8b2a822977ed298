import { isEqual } from '../values/compare.js'
import { type Callable, fail, Members, Undefined } from '../values/values.js'

/** The `loop` variable in `{% for %}`. Its members are computed on access, because most loops use none. */
export class Loop extends Members {
  constructor(
    private readonly items: readonly unknown[],
    private readonly index: number,
    private readonly depth: number,
    private readonly changed: Callable,
  ) {
    super()
  }

  member(name: string): unknown {
    const { items, index, depth } = this
    switch (name) {
      case 'index':
        return index + 1
      case 'index0':
        return index
      case 'revindex':
        return items.length - index
      case 'revindex0':
        return items.length - index - 1
      case 'first':
        return index === 0
      case 'last':
        return index === items.length - 1
      case 'length':
        return items.length
      case 'depth':
        return depth
      case 'depth0':
        return depth - 1
      case 'previtem':
        return index > 0 ? items[index - 1] : new Undefined('loop.previtem')
      case 'nextitem':
        return index < items.length - 1 ? items[index + 1] : new Undefined('loop.nextitem')
      case 'changed':
        return this.changed
      case 'cycle':
        return ((values) =>
          values.length > 0
            ? values[index % values.length]
            : fail('loop.cycle needs values')) satisfies Callable
      default:
        return undefined
    }
  }
}

/** The `loop` variable of a recursive loop. It can also be called with the items of the next level. */
export class RecursiveLoop extends Loop {
  constructor(
    readonly repeat: (items: unknown) => unknown,
    ...loopArgs: ConstructorParameters<typeof Loop>
  ) {
    super(...loopArgs)
  }
}

/** Creates `loop.changed(x)`, which returns whether its arguments differ from those of the previous call. */
export function changedFunction(): Callable {
  let last: readonly unknown[] | undefined
  return (values) => {
    const isNew = last === undefined || !isEqual(values, last)
    last = values
    return isNew
  }
}
