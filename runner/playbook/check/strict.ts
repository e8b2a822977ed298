import type { Diagnostic } from '../../errors.js'
import type { Inventory } from '../../inventory/inventory.js'
import { playbookVariables } from '../../run-names.js'
import { inventoryLayers } from './inventory.js'

/** Makes an error of a warning about an ignored setting. A run that writes configuration would apply the default in its place. */
export function strictly(diagnostic: Diagnostic, isOfInventory: boolean): Diagnostic {
  const { severity: _warning, ...error } = diagnostic
  const { code } = diagnostic
  return code === 'no-effect' || code === 'unused-variable' || (code === 'duplicate-key' && isOfInventory)
    ? error
    : diagnostic
}

/** Returns the names of the variables and groups that the inventory declares as the user's own. */
export const ownNamesOf = (inventory: Inventory): ReadonlySet<unknown> =>
  new Set(
    [...inventoryLayers(inventory)].flatMap(
      ({ vars }) => vars.get(playbookVariables.ownNames)?.value.constant?.value ?? [],
    ),
  )
