import { allStatements, type Block, type Statement } from '../parse/nodes.js'
import { type Callable, fail, Namespace, Undefined } from '../values/values.js'
import type { Frame, Print } from './frame.js'
import { type MakeBody, renderBody } from './printing.js'

/** Whether `{% extends %}` has ended this output. Macros and `{% set %}` blocks write to their own. */
export const isMuted = ({ page }: Frame, pieces: unknown[]): boolean => page.parent?.output === pieces

/** Compiles the blocks of a template. The result adds them to a page, behind those of its children. */
export function declareBlocks(tree: readonly Statement[], makeBody: MakeBody): (frame: Frame) => void {
  const blocks = allStatements(tree)
    .filter((node) => node.kind === 'block')
    .map(({ name, body }) => [name, makeBody(body)] as const)
  return (frame) => {
    const { page } = frame
    page.scope = frame
    for (const [name, block] of blocks) page.blocks.set(name, [...(page.blocks.get(name) ?? []), block])
    if (blocks.length === 0) return
    const renderers = [...page.blocks.keys()].map((name) => [name, renderer(frame, name, 0)] as const)
    frame.names.set('self', new Namespace(new Map(renderers)))
  }
}

/** Compiles the place of a block. It prints the definition of the youngest template. */
export function placeBlock({ name, isScoped, isRequired }: Block): Print {
  return (frame, pieces) => {
    const { scope, blocks } = frame.page
    if (frame === scope && isMuted(frame, pieces)) return
    if (isRequired && blocks.get(name)!.length < 2) fail(`a child template must define the block ${name}`)
    printBlock(isScoped ? frame : scope!, name, 0, pieces)
  }
}

/** Prints the definition of a block that is `generation` templates above the youngest one. */
function printBlock(scope: Frame, name: string, generation: number, pieces: unknown[]): void {
  const { page } = scope
  const definitions = page.blocks.get(name)!
  const inherited =
    generation + 1 < definitions.length
      ? renderer(scope, name, generation + 1)
      : new Undefined(`the block ${name} of a parent template`)
  scope.step()
  const frame = scope.createChild(new Map([['super', inherited]]), { ...page, scope, parent: undefined })
  definitions[generation]!(frame, pieces)
}

/** Implements `super()` and `self.NAME()`. */
const renderer =
  (scope: Frame, name: string, generation: number): Callable =>
  () =>
    renderBody((_, pieces) => printBlock(scope, name, generation, pieces), scope)
