import { dialectOf } from '../../playbook/dialect.js'
import {
  type Block,
  type Handler,
  type Include,
  type Included,
  type Meta,
  type PlanNode,
  type RoleInfo,
  type RoleInvocation,
  type Task,
  taskOfHandler,
} from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { HostRun } from '../host/host.js'
import { takeNotified } from '../task/handlers.js'

/** The next step of a host. The strategy runs it and passes a `StepResult` back to the walk. */
export interface Step {
  readonly what: Task | Include | Meta
  /** The position in the play. The linear strategy uses it to keep hosts in lockstep. */
  readonly path: readonly number[]
  /** The variables of the enclosing includes. */
  readonly layers: readonly Layer[]
  /** Whether an enclosing block has a `rescue` that would catch a failure. */
  readonly rescuable: boolean
  /** Whether the step is in an `always` section. Only a second interrupt stops such a step. */
  readonly always: boolean
  /** Whether `force_handlers` runs the step on failed hosts too. An interrupt still stops it. */
  readonly forced: boolean
  readonly handler: boolean
  /** The path of the failed block whose `rescue` or `always` contains the step. A resumed run restarts there. */
  readonly failedBlock?: readonly number[] | undefined
  /** The nodes that follow the step in the play. Undefined for handlers. */
  readonly remaining?: RemainingNodes | undefined
}

/** The nodes from index `from` on, and the variables of the enclosing includes. `outer` continues in the parent list. */
export interface RemainingNodes {
  readonly nodes: readonly PlanNode[]
  readonly from: number
  readonly always: boolean
  readonly layers: readonly Layer[]
  readonly outer?: RemainingNodes | undefined
}

/** One iteration of an include: its tasks and its variables. */
export interface Iteration {
  readonly layers: readonly Layer[]
  readonly included: Included
  /** Hosts run iterations with the same number together. */
  round: number
}

/** The result of a step. For an include, it also lists the iterations. */
export interface StepResult {
  readonly failed: boolean
  readonly skipped?: boolean
  readonly iterations?: readonly Iteration[]
}

/** A host's traversal of a play. It yields steps, receives their results, and returns true if the host failed. */
export type Walk = Generator<Step, boolean, StepResult>

interface WalkContext {
  readonly host: HostRun
  readonly handlers: () => readonly Handler[]
  readonly prefix: readonly number[]
  readonly layers: readonly Layer[]
  readonly rescuable: boolean
  readonly always: boolean
  readonly forced: boolean
  readonly failedBlock?: readonly number[] | undefined
  readonly remaining?: RemainingNodes | undefined
  /** The roles that `meta: end_role` has ended on this host. Their remaining tasks are skipped. */
  readonly ended: Set<RoleInfo>
}

/**
 * Walks one host through a play's nodes. Notified handlers run at each flush, in definition order. With `force_handlers`,
 * a failed host skips to the flush at the end of its section (pre_tasks, tasks or post_tasks) and stops after it.
 */
export function* walkPlay(
  nodes: readonly PlanNode[],
  handlers: () => readonly Handler[],
  host: HostRun,
  forcesHandlers = false,
): Walk {
  const context: WalkContext = {
    host,
    handlers,
    prefix: [],
    layers: [],
    rescuable: false,
    always: false,
    forced: false,
    ended: new Set(),
  }
  if (!forcesHandlers) return yield* walkAll(nodes, context)
  let from = 0
  for (const [index, node] of nodes.entries()) {
    if (!endsSection(node)) continue
    const failed = yield* walkAll(nodes.slice(from, index), context)
    const handlerFailed = yield* walkNode(node, { ...context, forced: true })
    if (failed || handlerFailed) return true
    from = index + 1
  }
  return yield* walkAll(nodes.slice(from), context)
}

function endsSection(node: PlanNode): boolean {
  return node.kind === 'meta' && node.action === 'flush_handlers' && node.implicit === true
}

function* walkAll(nodes: readonly PlanNode[], context: WalkContext): Walk {
  const { remaining: outer, always, layers } = context
  for (const [index, node] of nodes.entries())
    if (yield* walkNode(node, { ...context, remaining: { nodes, from: index + 1, always, layers, outer } }))
      return true
  return false
}

/** A later task, with the variables of its enclosing includes and whether it is in an `always` section. */
export interface UpcomingTask {
  readonly task: Task
  readonly always: boolean
  readonly layers: readonly Layer[]
}

/** Predicts the nodes of an include. Returns an empty list if it is skipped, or undefined if they are not known yet. */
export type ExpandInclude = (include: Include, layers: readonly Layer[]) => readonly PlanNode[] | undefined

/** Yields the upcoming tasks, assuming that none fails and no role is skipped. Stops at a node that it cannot predict. */
export function* tasksAfter(
  remaining: RemainingNodes,
  expandInclude: ExpandInclude,
): Generator<UpcomingTask> {
  for (let current: RemainingNodes | undefined = remaining; current;) {
    const { nodes, always, layers }: RemainingNodes = current
    let { from, outer }: RemainingNodes = current
    for (; nodes[from]?.kind === 'task'; from++) yield { task: nodes[from] as Task, always, layers }
    const node = nodes[from]
    if (!node) {
      current = outer
      continue
    }
    outer = { nodes, from: from + 1, always, layers, outer }
    if (node.kind === 'block') {
      const afterTasks = { nodes: node.always, from: 0, always: true, layers, outer }
      current = { nodes: node.block, from: 0, always, layers, outer: afterTasks }
    } else {
      const children = node.kind === 'include' ? expandInclude(node, layers) : undefined
      if (!children) return
      current = children.length > 0 ? { nodes: children, from: 0, always, layers, outer } : outer
    }
  }
}

function* walkNode(node: PlanNode, context: WalkContext): Walk {
  if (context.ended.size > 0 && hasEnded(node, context.ended)) return false
  switch (node.kind) {
    case 'task':
      return (yield stepOf(node, context)).failed
    case 'block':
      return yield* node.ask ? walkRole(node, node.ask, context) : walkBlock(node, context)
    case 'include':
      return yield* walkInclude(node, context)
    case 'meta':
      return yield* walkMeta(node, context)
  }
}

/** Whether the node belongs to an ended role. Always false for a block, which may contain tasks of several roles. */
function hasEnded(node: PlanNode, ended: ReadonlySet<RoleInfo>): boolean {
  const role = roleOf(node)
  return role !== undefined && [role, ...role.parents].some((each) => ended.has(each))
}

function roleOf(node: PlanNode): RoleInfo | undefined {
  if (node.kind === 'block') return undefined
  return node.kind === 'include' ? node.task.role : node.role
}

function stepOf(what: Task | Include | Meta, context: WalkContext, path = [what.order]): Step {
  const { layers, rescuable, always, forced, failedBlock, remaining } = context
  const fullPath = context.prefix.concat(path)
  return { what, path: fullPath, layers, rescuable, always, forced, handler: false, failedBlock, remaining }
}

/**
 * Skips a role that the host has completed, unless none of its tasks ran or it allows duplicates. As in Ansible, roles that a
 * skipped Jinja role imports still run.
 */
function* walkRole(node: Block, request: RoleInvocation, context: WalkContext): Walk {
  const { begun, done } = context.host.roles
  const isDone = !request.again && done.has(request.key)
  const failed = yield* walkAll(isDone ? importedRoles(node.block) : node.block, context)
  if (!failed && begun.has(request.key)) done.add(request.key)
  return failed
}

/** Keeps only the Jinja role imports among the nodes, and the blocks that enclose them. */
function importedRoles(nodes: readonly PlanNode[]): PlanNode[] {
  return nodes.flatMap((node) => {
    if (node.kind !== 'block' || !dialectOf(node.span).runsImportsOfSkippedRoles) return []
    if (node.ask) return [node]
    const { block, rescue, always } = node
    return [
      { ...node, block: importedRoles(block), rescue: importedRoles(rescue), always: importedRoles(always) },
    ]
  })
}

function* walkBlock(node: Block, context: WalkContext): Walk {
  const { host } = context
  const { steps } = host
  const hasRescue = node.rescue.length > 0
  let failed = yield* walkAll(node.block, { ...context, rescuable: context.rescuable || hasRescue })
  // The play ended before the first task of the block. Ansible then skips its `always` section.
  if (failed && host.stopping && host.steps === steps && dialectOf(node.span).skipsAlwaysAtEndOfPlay)
    return true
  const isRescued = hasRescue && (context.always || context.forced || !host.stopping)
  const failedBlock = context.failedBlock ?? [...context.prefix, node.order]
  if (failed && isRescued) failed = yield* walkAll(node.rescue, { ...context, failedBlock })
  const alwaysContext = failed ? { ...context, failedBlock } : context
  const alwaysFailed = yield* walkAll(node.always, { ...alwaysContext, always: true })
  return failed || alwaysFailed
}

function* walkInclude(node: Include, context: WalkContext, path = [node.order], isHandler = false): Walk {
  const result = yield { ...stepOf(node, context, path), handler: isHandler }
  if (result.failed) return true
  const iterations = result.iterations ?? []
  for (const [index, { layers, included, round }] of iterations.entries()) {
    const inner = {
      ...context,
      prefix: [...context.prefix, ...path, round],
      layers: [...context.layers, ...layers],
      remaining: index === iterations.length - 1 ? context.remaining : undefined,
      ended: new Set<RoleInfo>(),
    }
    if (yield* walkAll(included.children, inner)) return true
    // A role that is included again starts afresh, but `end_role` in a role's own included tasks ends that role.
    for (const role of inner.ended)
      if (node.task.role && [node.task.role, ...node.task.role.parents].includes(role))
        context.ended.add(role)
    if (hasEnded(node, context.ended)) return false
  }
  return false
}

function* walkMeta(node: Meta, context: WalkContext): Walk {
  const result = yield stepOf(node, context)
  if (result.failed) return true
  if (!result.skipped && node.action === 'end_role' && node.role) context.ended.add(node.role)
  if (result.skipped || node.action !== 'flush_handlers') return false
  return yield* walkFlush([node.order], { ...context, remaining: undefined })
}

/** Runs the notified handlers. */
function* walkFlush(path: readonly number[], outer: WalkContext): Walk {
  for (const [index, handler] of takeNotified(outer.handlers(), outer.host)) {
    const context = { ...outer, layers: taskOfHandler(handler).around ?? [] }
    const handlerPath = [...path, index]
    if (handler.kind === 'include') {
      if (yield* walkInclude(handler, context, handlerPath, true)) return true
    } else if ((yield { ...stepOf(handler, context, handlerPath), handler: true }).failed) return true
  }
  return false
}

/** Compares two step paths lexicographically. */
export function comparePaths(a: readonly number[], b: readonly number[]): number {
  for (let i = 0; i < Math.min(a.length, b.length); i++) {
    const difference = a[i]! - b[i]!
    if (difference !== 0) return difference
  }
  return a.length - b.length
}
