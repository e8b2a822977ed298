import { type Compiled, constant } from '../expression/compiled.js'
import type { Layer } from './layers.js'

/** An extra variable that is evaluated on use: a vaulted value or a template. All other extra variables are plain data. */
export class LazyValue {
  constructor(readonly compiled: Compiled) {}

  /** Serializes the unevaluated source, which is the form that `--resume` compares. */
  toJSON(): unknown {
    return this.compiled.written
  }
}

/** Wraps the `-e` variables in a layer. */
export function extraLayer(values: ReadonlyMap<string, unknown>): Layer {
  const vars = [...values].map(([name, given]) => {
    const value = given instanceof LazyValue ? given.compiled : constant(given)
    return [name, { value, origin: { layer: 'extra-vars' } }] as const
  })
  return { name: 'extra-vars', vars: new Map(vars) }
}
