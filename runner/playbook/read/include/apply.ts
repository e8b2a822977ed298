import type { Compiled } from '../../../expression/compiled.js'
import type { Keywords } from '../../plays.js'
import { orInherited, overridableKeywords } from '../inherit.js'

/**
 * Makes the computed keywords of `apply` read variables that the include sets. So the loops and facts of the included
 * tasks do not change them. A keyword that the include could not evaluate is evaluated in each task.
 */
export function bindToInclude(keywords: Keywords, outer: Keywords, id: number) {
  const applied = new Map<string, Compiled>()
  const inherited: ReadonlySet<unknown> = new Set(Object.values(outer).flat())
  const bind = (value: Compiled): Compiled => {
    if (value.constant || inherited.has(value)) return value
    const name = `tsplay_apply_${id}_${applied.size}`
    applied.set(name, value)
    const evaluate: Compiled['evaluate'] = (scope) => {
      const known = scope.lookup(name)
      return known ? (known.exact ?? known.value) : value.evaluate(scope)
    }
    return { ...value, evaluate }
  }
  const bound = {
    ...keywords,
    environment: keywords.environment.map(bind),
    notify: keywords.notify.map(bind),
  }
  for (const key of overridableKeywords) if (keywords[key]) bound[key] = bind(keywords[key])
  // Ansible drops an omitted entry of `apply`, so even `delegate_to` falls back.
  if (bound.delegate_to) bound.delegate_to = orInherited(bound.delegate_to, outer.delegate_to)
  return applied.size > 0 ? { keywords: bound, applied } : undefined
}
