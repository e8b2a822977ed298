import { didYouMean, type Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import type { RoleFunctions } from '../../expression/functions.js'
import type { Layer } from '../../vars/layers.js'

/**
 * Extends the known names with the variables of a task's layers. It copies nothing per task, and play-level suggestions are
 * cached, so the cost of the check stays linear in the number of tasks.
 */
export function extendNames(known: KnownNames, layers: readonly Layer[]): KnownNames {
  const layerNames = (): string[] => layers.flatMap((layer) => [...layer.vars.keys()])
  return {
    used: known.used,
    has: (name) => known.has(name) || layers.some((layer) => layer.vars.has(name)),
    guess: (name) => didYouMean(name, layerNames()) ?? known.guess(name),
  }
}

/** Wraps the names that are defined throughout a play. `used` collects the names that the checks look up. */
export function namesOfPlay(names: ReadonlySet<string>, functions: RoleFunctions): KnownNames {
  const guesses = new Map<string, string | undefined>()
  return {
    used: new Set(),
    has: (name) => names.has(name) || functions.get(name) !== undefined,
    guess: (name) =>
      guesses.getOrInsertComputed(name, () => didYouMean(name, [...names, ...functions.keys()])),
  }
}

export interface KnownNames {
  readonly used: Set<string>
  has(name: string): boolean
  /** Suggests a known name for a misspelled one. */
  guess(name: string): string | undefined
}

/** Reports each undefined variable at its source location. */
export function checkNames(
  compiled: readonly (Compiled | undefined)[],
  known: KnownNames,
  report: Report,
): void {
  for (const value of compiled) {
    if (!value || value.names.size === 0) continue
    for (const name of value.names) {
      known.used.add(name)
      if (known.has(name)) continue
      const guess = known.guess(name)
      report({
        code: 'undefined-variable',
        message: `nothing defines the variable '${name}'`,
        span: value.place?.(name) ?? value.span,
        hint: guess
          ? `did you mean '${guess}'?`
          : `if it may be absent: ${/\{[{%]/.test(value.span?.file.text.slice(value.span.start, value.span.end) ?? '') ? `${name} | default(…)` : `vars.${name} ?? default`}`,
      })
    }
  }
}

/** Reports undefined variables in the values of these layers. */
export function checkLayers(layers: readonly Layer[], known: KnownNames, report: Report): void {
  for (const layer of layers)
    checkNames(
      [...layer.vars.values()].map((variable) => variable.value),
      known,
      report,
    )
}

export function addNames(layer: Layer, names: Set<string>): void {
  for (const name of layer.vars.keys()) names.add(name)
}
