import type { Report } from '../../errors.js'
import type { PlanNode, Task } from '../plays.js'

/**
 * Warns if a loop inside a looped include uses the same loop variable. The inner one shadows the outer one, which is rarely
 * intended. Ansible gives the same warning at run time.
 */
export function checkLoops(
  nodes: readonly PlanNode[],
  report: Report,
  outerLoops: readonly Task[] = [],
): void {
  for (const node of nodes) {
    if (node.kind === 'block') checkLoops([...node.block, ...node.rescue, ...node.always], report, outerLoops)
    if (node.kind !== 'task' && node.kind !== 'include') continue
    const task = node.kind === 'task' ? node : node.task
    const outer = task.loop && outerLoops.find(({ loopControl }) => sameItem(loopControl, task.loopControl))
    if (outer)
      report({
        code: 'structure',
        message: `the loop variable '${task.loopControl.loopVar}' is also that of the loop that includes this file`,
        span: task.loop!.span ?? task.span,
        hint: `rename one of them: loop_control: { loop_var: … }`,
        severity: 'warning',
      })
    if (node.kind === 'include')
      checkLoops(node.children, report, task.loop ? [...outerLoops, task] : outerLoops)
  }
}

const sameItem = (a: Task['loopControl'], b: Task['loopControl']): boolean => a.loopVar === b.loopVar
