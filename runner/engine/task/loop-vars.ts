import type { Scope } from '../../expression/compiled.js'
import { keywordValue } from '../../playbook/keyword-values.js'
import type { LoopControl } from '../../playbook/plays.js'

/** Returns the variables of one loop iteration: the item, its index and, with `extended`, `ansible_loop`. */
export function loopVariables(
  control: LoopControl,
  items: readonly unknown[],
  index: number,
  scope: Scope,
): Map<string, unknown> {
  const values = new Map<string, unknown>([[control.loopVar, items[index]]])
  values.set('ansible_loop_var', control.loopVar)
  if (control.indexVar) values.set(control.indexVar, index).set('ansible_index_var', control.indexVar)
  if (!keywordValue('extended', control.extended, scope)) return values
  const { length } = items
  return values.set('ansible_loop', {
    index: index + 1,
    index0: index,
    revindex: length - index,
    revindex0: length - index - 1,
    first: index === 0,
    last: index === length - 1,
    length,
    ...(index > 0 && { previtem: items[index - 1] }),
    ...(index < length - 1 && { nextitem: items[index + 1] }),
    ...(keywordValue('extended_allitems', control.extendedAllItems, scope) !== false && { allitems: items }),
  })
}
