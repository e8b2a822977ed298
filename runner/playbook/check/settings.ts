import { InputError } from '../../errors.js'
import { EvaluationError, knownAs } from '../../expression/compiled.js'
import { ForbiddenEffects } from '../../expression/effects.js'
import type { Setting } from '../../library/check.js'
import type { Layer, Variable } from '../../vars/layers.js'
import { syntaxOf } from '../../vars/place.js'
import { stackOf } from '../../vars/stack.js'
import type { Plan } from '../plays.js'
import { staticScopes } from '../read/static-scope.js'

export interface Settings {
  /** The definition of each setting. */
  readonly variables: ReadonlyMap<Setting, Variable>
  settingOf(host: string, name: string): Setting | undefined
}

/** Lists the definitions in the inventory and in `-e`, each once. */
export function readSettings({ inventory, library: { functions } }: Plan, extraVars: Layer): Settings {
  const effects = new ForbiddenEffects('volatile')
  const scopeOf = staticScopes(inventory, [extraVars], { functions, effects })
  const evaluate = ({ value }: Variable, host = 'localhost'): unknown => {
    const before = effects.count
    try {
      const { value: result } = value.constant ?? knownAs(value.evaluate(scopeOf(host)))
      return effects.count === before ? result : undefined
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof InputError) return undefined
      throw error
    }
  }
  const variables = new Map<Setting, Variable>()
  const settings = new Map<Variable, Setting>()
  const add = (name: string, variable: Variable, hosts: readonly string[], group?: string): Setting => {
    let known: { readonly value: unknown } | undefined
    const setting: Setting = {
      ...{ name, group, hosts },
      isExtra: variable.origin.layer === 'extra-vars',
      isComputed: !variable.value.constant,
      get syntax() {
        return syntaxOf(variable)
      },
      get value() {
        known ??= { value: evaluate(variable, hosts[0]) }
        return known.value
      },
    }
    variables.set(setting, variable)
    settings.set(variable, setting)
    return setting
  }
  for (const group of inventory.groups.keys())
    for (const { vars } of inventory.groupLayers(group))
      for (const [name, variable] of vars) add(name, variable, inventory.hostsOf(group), group)
  const byPlace = new Map<unknown, { readonly setting: Setting; readonly hosts: string[] }>()
  for (const host of inventory.hosts.keys())
    for (const { vars } of inventory.layersFor(host).filter(({ name }) => name.includes('-host-')))
      for (const [name, variable] of vars) {
        const { span } = variable.origin
        const place = span ? `${span.start} ${name} ${span.file.path}` : variable
        const shared = byPlace.get(place)
        const hosts = shared?.hosts ?? []
        hosts.push(host)
        if (shared) settings.set(variable, shared.setting)
        else byPlace.set(place, { setting: add(name, variable, hosts), hosts })
      }
  for (const [name, variable] of extraVars.vars) add(name, variable, [...inventory.hosts.keys()])
  const settingOf = (host: string, name: string): Setting | undefined => {
    const winner = extraVars.vars.get(name) ?? stackOf(inventory.layersFor(host)).winnerOf(name)?.variable
    return winner && settings.get(winner)
  }
  return { variables, settingOf }
}
