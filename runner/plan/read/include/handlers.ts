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
    reader.report({
      code: 'structure',
      message: `${node.kind === 'meta' ? 'flush_handlers' : 'a block'} cannot be a handler`,
      span: node.span,
      hint: node.kind === 'meta' ? undefined : 'put the tasks into a file, and include_tasks it',
    })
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
