import { dialectOf } from '../../dialect.js'
import type { Handler, Include, Meta, PlanNode, Task } from '../../plays.js'
import type { Reader } from '../context.js'
import { noKeywords } from '../inherit.js'
import { placeholderAction } from './late.js'

/** Converts nodes to handlers. As in Ansible, each task of a block is a handler, and `rescue` and `always` are dropped. */
export function onlyHandlers(nodes: readonly PlanNode[], reader: Reader): Handler[] {
  return nodes.flatMap((node) => {
    if (node.kind === 'task' || node.kind === 'include') return [node]
    if (node.kind === 'meta' && node.action !== 'flush_handlers') return [metaHandler(node, reader)]
    if (node.kind === 'block' && dialectOf(node.span).allowsHandlerBlocks)
      return onlyHandlers(node.block, reader)
    // Only a warning: as in Ansible, the error occurs when a task notifies this handler.
    const flush = { message: 'flush_handlers cannot be a handler', severity: 'warning' } as const
    const block = {
      message: 'a block cannot be a handler',
      hint: 'put the tasks into a file, and include_tasks it',
    }
    reader.report({ code: 'structure', span: node.span, ...(node.kind === 'meta' ? flush : block) })
    return []
  })
}

/** Wraps a meta action in an include, because only tasks and includes can be notified by name or topic. */
function metaHandler(meta: Meta, reader: Reader): Include {
  const { name, order, layers, role, span, listen = [] } = meta
  const task: Task = {
    ...{ kind: 'task', id: reader.nextId(), order, name, layers, role, span: span!, listen },
    action: placeholderAction('meta', []),
    keywords: noKeywords,
    loopControl: { loopVar: 'item' },
    notify: [],
  }
  return { kind: 'include', task, order, children: [meta], exposes: [], secrets: [] }
}
