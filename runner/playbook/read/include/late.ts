import { z } from 'zod'
import { type Diagnostic, InputError } from '../../../errors.js'
import { type Compiled, constant } from '../../../expression/compiled.js'
import { defineControl } from '../../../modules/control/control.js'
import type { Included, Task } from '../../plays.js'
import type { Reader } from '../context.js'

/** The evaluated names in an include: a file, a module, or a role and its `…_from` files. */
export type Names = Readonly<Record<string, string>>

/** Loads an include at run time. Errors are thrown so that they fail the including task. @throws InputError */
export function readLate(reader: Reader, read: (reader: Reader) => Included): Included {
  const found: Diagnostic[] = []
  const late: Reader = {
    ...reader,
    roles: new Map(),
    textTags: [],
    report: (diagnostic) => found.push(diagnostic),
  }
  const included = read(late)
  reader.checkLate?.(included, late)
  const errors = found.filter((diagnostic) => diagnostic.severity !== 'warning')
  if (errors.length > 0) throw new InputError(errors)
  return included
}

/** Memoizes `read`, so that each include is loaded once for all hosts. */
export function memoizeRead(read: (names: Names) => Included): (names: Names) => Included {
  const cache = new Map<string, Included>()
  return (names) => cache.getOrInsertComputed(JSON.stringify(names), () => read(names))
}

const noArguments = z.strictObject({})

/** Returns the no-op action that is displayed for an `include_…`. The strategy performs the actual include. */
export function placeholderAction(name: string, parts: readonly Compiled[]): Task['action'] {
  const module = defineControl({
    name,
    doc: { summary: 'Run tasks of another file or role', examples: [] },
    args: noArguments,
    run: () => ({}),
  })
  return { kind: 'control', module, args: constant({}), argumentNames: [], parts, conditions: {} }
}
