import { type Compiled, constant } from '../expression/compiled.js'
import type { Layer } from './layers.js'

/** An extra variable that is evaluated when it is used: a vaulted value or a template. All others are plain data. */
export class LazyValue {
  constructor(readonly compiled: Compiled) {}

  /** `--resume` compares the value as it was written. */
  toJSON(): unknown {
    return this.compiled.written
  }
}

/** `-e` as a layer. */
export function extraLayer(values: ReadonlyMap<string, unknown>): Layer {
  const vars = [...values].map(([name, given]) => {
    const value = given instanceof LazyValue ? given.compiled : constant(given)
    return [name, { value, origin: { layer: 'extra-vars' } }] as const
  })
  return { name: 'extra-vars', vars: new Map(vars) }
}
