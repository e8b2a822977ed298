import { didYouMean, InputError } from '../../errors.js'
import { matchesGlob } from '../../glob.js'
import type { Plan, PlanNode, Play, Task } from '../plays.js'
import { titleOf } from './list.js'

/**
 * Trims the plan to start at the first task that matches a name, `role : name` or glob. Facts are still gathered, and enclosing
 * `rescue` and `always` sections still apply. Tasks in looped includes, handlers and `rescue` sections cannot be selected.
 * @throws InputError if no task matches
 */
export function startAt(plan: Plan, wanted: string): Plan {
  const names: string[] = []
  const matches = (task: Task): boolean => {
    const found = namesOf(task)
    names.push(...found)
    return found.some((name) => name === wanted || matchesGlob(wanted, name))
  }
  for (const [index, play] of plan.plays.entries()) {
    const nodes = fromTask(play.nodes, matches)
    if (!nodes) continue
    const before = plan.plays.slice(0, index).map((earlier): Play => ({ ...earlier, nodes: [] }))
    return { ...plan, plays: [...before, { ...play, nodes }, ...plan.plays.slice(index + 1)] }
  }
  const guess = didYouMean(wanted, names)
  throw new InputError([
    {
      code: 'option',
      message: `--start-at-task: no task is named '${wanted}'`,
      hint: guess ? `did you mean '${guess}'?` : '--list-tasks lists the tasks',
    },
  ])
}

function namesOf(task: Task): string[] {
  const name = titleOf(task)
  return task.role ? [name, `${task.role.name} : ${name}`] : [name]
}

/** Returns the nodes from the matching task on, or undefined if no task matches. */
function fromTask(nodes: readonly PlanNode[], matches: (task: Task) => boolean): PlanNode[] | undefined {
  for (const [index, node] of nodes.entries()) {
    const rest = nodes.slice(index + 1)
    const found = findIn(node, matches)
    if (found) return [found, ...rest]
  }
  return undefined
}

function findIn(node: PlanNode, matches: (task: Task) => boolean): PlanNode | undefined {
  if (node.kind === 'meta') return undefined
  if (node.kind === 'task') return matches(node) ? node : undefined
  if (node.kind === 'include') {
    if (matches(node.task)) return node
    const children = node.task.loop ? undefined : fromTask(node.children, matches)
    return children && { ...node, children }
  }
  const block = fromTask(node.block, matches)
  if (block) return { ...node, block }
  const always = fromTask(node.always, matches)
  return always && { ...node, block: [], rescue: [], always }
}
