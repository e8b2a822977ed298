import { z } from 'zod'
import { type Diagnostic, InputError } from '../../../errors.js'
import { type Compiled, constant } from '../../../expression/compiled.js'
import { defineControl } from '../../../modules/control/control.js'
import type { Included, Task } from '../../plays.js'
import type { Reader } from '../context.js'

/** What an include names: a file, a module, or a role and the files of it. Texts once they are known. */
export type Names = Readonly<Record<string, string>>

/** Reads in the run: mistakes are those of the task that includes. @throws InputError */
export function readLate(reader: Reader, read: (reader: Reader) => Included): Included {
  const found: Diagnostic[] = []
  const included = read({ ...reader, roles: new Map(), report: (diagnostic) => found.push(diagnostic) })
  const errors = found.filter((diagnostic) => diagnostic.severity !== 'warning')
  if (errors.length > 0) throw new InputError(errors)
  return included
}

/** Each file is read once, whichever host comes to it first. */
export function remembered(read: (names: Names) => Included): (names: Names) => Included {
  const known = new Map<string, Included>()
  return (names) => {
    const key = JSON.stringify(names)
    const included = known.get(key) ?? read(names)
    known.set(key, included)
    return included
  }
}

/** What an `include_…` shows as its module; the strategy does the including. */
export function markerOf(name: string, parts: readonly Compiled[]): Task['action'] {
  const module = defineControl({
    name,
    doc: { summary: 'Run tasks of another file or role', examples: [] },
    args: z.strictObject({}),
    run: () => ({}),
  })
  return { kind: 'control', module, args: constant({}), argumentNames: [], parts, conditions: {} }
}
