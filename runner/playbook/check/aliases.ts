import { isDeepStrictEqual } from 'node:util'
import type { Report } from '../../errors.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Layer, Variable } from '../../vars/layers.js'
import { newStack } from '../../vars/stack.js'
import { inventoryLayers } from './inventory.js'

/** Reports a variable that the inventory or `-e` sets to different values under its current and its former name. */
export function checkAliases(
  aliases: ReadonlyMap<string, string>,
  inventory: Inventory,
  extraVars: Layer,
  report: Report,
): void {
  const layers = [...inventoryLayers(inventory), extraVars]
  const isSet = (name: string): boolean => layers.some(({ vars }) => vars.has(name))
  for (const [name, former] of aliases) {
    if (!isSet(name) || !isSet(former)) continue
    for (const host of inventory.hosts.keys()) {
      const stack = newStack([...inventory.layersFor(host), extraVars])
      const [one, other] = [name, former].map((each) => stack.winnerOf(each)?.variable)
      if (!one || !other || isSame(one, other)) continue
      report({
        code: 'bad-argument',
        message: `'${name}' and its former name '${former}' have different values for ${host}`,
        span: other.origin.span ?? one.origin.span,
        hint: `they are one variable: rename '${former}' to '${name}'`,
      })
      break
    }
  }
}

/** Templates are compared by their source text. */
function isSame({ value: a }: Variable, { value: b }: Variable): boolean {
  if (a.constant && b.constant) return isDeepStrictEqual(a.constant.value, b.constant.value)
  const [one, other] = [a, b].map(({ span }) => span?.file.text.slice(span.start, span.end).trim())
  return one !== undefined && one === other
}
