import type { Statement } from '../parse/nodes.js'
import { toList, truth } from '../values/values.js'
import { makeExpression } from './expression.js'
import type { Frame, Print } from './frame.js'
import { changedFunction, Loop, RecursiveLoop } from './loop-members.js'
import { assign, type MakeBody, renderBody } from './printing.js'

/** Thrown by `{% break %}` and `{% continue %}`. */
export class Jump {
  constructor(readonly isBreak: boolean) {}
}

/** Compiles `{% for … %}`, including the `loop` variable, the `if` filter, `else` and recursion. */
export function makeLoop(node: Extract<Statement, { readonly kind: 'for' }>, makeBody: MakeBody): Print {
  const items = makeExpression(node.items)
  const filter = node.filter && makeExpression(node.filter)
  const [body, otherwise] = [makeBody(node.body), makeBody(node.otherwise)]

  const select = (frame: Frame, all: readonly unknown[]): readonly unknown[] =>
    filter
      ? all.filter((item) => {
          const inner = frame.createChild()
          assign(inner, node.targets, item)
          return truth(filter(inner))
        })
      : all

  const runLoop = (frame: Frame, value: unknown, depth: number, pieces: unknown[]): void => {
    const selected = select(frame, toList(value))
    if (selected.length === 0) otherwise(frame, pieces)
    const changed = changedFunction()
    const recurse = (nestedItems: unknown): unknown =>
      renderBody((_, printed) => runLoop(frame, nestedItems, depth + 1, printed), frame)
    for (const [index, item] of selected.entries()) {
      frame.step()
      const inner = frame.createChild()
      assign(inner, node.targets, item)
      const loopArgs = [selected, index, depth, changed] as const
      inner.names.set(
        'loop',
        node.isRecursive ? new RecursiveLoop(recurse, ...loopArgs) : new Loop(...loopArgs),
      )
      try {
        body(inner, pieces)
      } catch (error) {
        if (!(error instanceof Jump)) throw error
        if (error.isBreak) break
      }
    }
  }
  return (frame, pieces) => runLoop(frame, items(frame), 1, pieces)
}
