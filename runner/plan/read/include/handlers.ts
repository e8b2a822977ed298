import { isJinja } from '../../../expression/language.js'
import type { Handler, Include, Meta, PlanNode, Task } from '../../plays.js'
import type { Reader } from '../context.js'
import { noKeywords } from '../inherit.js'
import { markerOf } from './late.js'

/** What can be notified. Ansible takes the tasks of a block for handlers of their own, and leaves out its `rescue` and `always`. */
export function onlyHandlers(nodes: readonly PlanNode[], reader: Reader): Handler[] {
  return nodes.flatMap((node) => {
    if (node.kind === 'task' || node.kind === 'include') return [node]
    if (node.kind === 'meta' && node.action !== 'flush_handlers') return [metaHandler(node, reader)]
    if (node.kind === 'block' && isJinja(node.span.file)) return onlyHandlers(node.block, reader)
    // As in Ansible, only a task that notifies it fails.
    const flush = { message: 'flush_handlers cannot be a handler', severity: 'warning' } as const
    const block = {
      message: 'a block cannot be a handler',
      hint: 'put the tasks into a file, and include_tasks it',
    }
    reader.report({ code: 'structure', span: node.span, ...(node.kind === 'meta' ? flush : block) })
    return []
  })
}

/** An include of the action: only tasks and includes have names and topics to answer to. */
function metaHandler(meta: Meta, reader: Reader): Include {
  const { name, order, layers, role, span, listen = [] } = meta
  const task: Task = {
    ...{ kind: 'task', id: reader.nextId(), order, name, layers, role, span: span!, listen },
    action: markerOf('meta', []),
    keywords: noKeywords,
    loopControl: { loopVar: 'item' },
    notify: [],
  }
  return { kind: 'include', task, order, children: [meta], exposes: [], secrets: [] }
}
