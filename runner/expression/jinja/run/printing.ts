import { omit } from '../../omit.js'
import type { Statement } from '../parse/nodes.js'
import { toText } from '../values/text.js'
import { fail, Missing, toList } from '../values/values.js'
import type { Frame, Print } from './frame.js'

export type MakeBody = (statements: readonly Statement[]) => Print

/**
 * Renders a body and combines its output as ansible-core 2.19 does: a single piece keeps its type, several pieces are
 * joined into a string, and no output is null.
 */
export function renderBody(print: Print, frame: Frame): unknown {
  const pieces: unknown[] = []
  print(frame, pieces)
  const isSinglePiece = pieces.length === 1
  const found = pieces.filter(
    (piece) => piece !== null && !(piece instanceof Missing) && (piece !== omit || isSinglePiece),
  )
  if (found.length === 1) return found[0]
  if (found.length > 1) return found.map(toText).join('')
  return pieces.some((piece) => piece !== null) ? '' : null
}

/** Assigns a value to one name, or unpacks a list into several names. */
export function assign(frame: Frame, targets: readonly string[], value: unknown): void {
  if (targets.length === 1) return void frame.names.set(targets[0]!, value)
  const items = toList(value)
  if (items.length !== targets.length)
    fail(`${targets.join(', ')} need ${targets.length} values, not ${items.length}`)
  for (const [index, name] of targets.entries()) frame.names.set(name, items[index])
}
