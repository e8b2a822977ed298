import type { Report } from '../../errors.js'
import type { Inventory } from '../../inventory/inventory.js'
import {
  type ArgumentOption,
  checkOption,
  validateArgumentSpecModule,
} from '../../modules/control/validate-argument-spec.js'
import { isSameList, type Layer, type Variable } from '../../vars/layers.js'
import type { HostScope } from '../../vars/scope.js'
import { typedValue } from '../../vars/typed.js'
import type { PlanNode, Task } from '../plays.js'
import { staticScopes } from '../read/static-scope.js'

/** The inputs for checking role argument specs before the run. */
export interface SpecChecks {
  readonly inventory: Inventory
  /** The hosts of the play. */
  readonly hosts: readonly string[]
  /** The play's layers and the extra variables. */
  readonly layers: readonly Layer[]
  /** Variables set by tasks or prompts, whose values are only known at run time. */
  readonly runtimeNames: ReadonlySet<string>
  readonly report: Report
}

/**
 * Checks constant variables against the argument specs of the roles. Reports wrong types, invalid choices and missing required
 * variables. Computed values are checked at run time.
 */
export function checkSpecs(nodes: readonly PlanNode[], checks: SpecChecks): void {
  if (checks.hosts.length === 0) return
  const checked = new Set<Variable>()
  const lastLayers = new Map<object, readonly Layer[]>()
  for (const task of nodes.flatMap(unconditionalTasks)) {
    if (task.action.module !== validateArgumentSpecModule || task.action.parts.length > 0) continue
    const { argument_spec } = task.action.args.constant!.value as {
      argument_spec: Readonly<Record<string, ArgumentOption>>
    }
    // Many roles share a dependency. Its result can differ only if other layers define its options.
    const names = Object.keys(argument_spec)
    const layers = task.layers.filter(({ vars }) => names.some((name) => vars.has(name)))
    const last = lastLayers.get(argument_spec)
    if (last && isSameList(last, layers)) continue
    lastLayers.set(argument_spec, layers)
    const options = Object.entries(argument_spec).filter(([name]) => !checks.runtimeNames.has(name))
    const scopeOf = staticScopes(checks.inventory, [...checks.layers, ...layers])
    for (const host of checks.hosts) {
      const context = { host, scope: scopeOf(host), task, checked }
      for (const [name, option] of options) checkVariable(name, option, context, checks.report)
    }
  }
}

/** Returns the tasks that do not depend on a condition, a loop or a failure. Loads their deferred includes. */
export function unconditionalTasks(node: PlanNode): Task[] {
  if (node.kind === 'task') return node.keywords.when.length === 0 ? [node] : []
  if (node.kind === 'block') return [...node.block, ...node.always].flatMap(unconditionalTasks)
  if (node.kind !== 'include' || node.task.loop || node.task.keywords.when.length > 0) return []
  const { children } = node.load?.summary ? node.load.read({}) : node
  return children.flatMap(unconditionalTasks)
}

interface CheckContext {
  readonly host: string
  readonly scope: HostScope
  readonly task: Task
  readonly checked: Set<Variable>
}

function checkVariable(name: string, option: ArgumentOption, context: CheckContext, report: Report): void {
  const winner = context.scope.winner(name)
  if (!winner) {
    if (option.required)
      report({
        code: 'undefined-variable',
        message: `role '${context.task.role?.name}' requires the variable '${name}', and nothing defines it for ${context.host}`,
        span: context.task.span,
        hint: `its description: ${[option.description ?? 'required'].flat().join(' ')}`,
      })
    return
  }
  const { value, origin } = winner
  if (!value.constant || context.checked.has(winner)) return
  context.checked.add(winner)
  const span = value.span ?? origin.span
  for (const message of checkOption(name, option, typedValue(value.constant.value, option)))
    report({
      code: 'bad-argument',
      message: `${message} (argument spec of role '${context.task.role?.name}')`,
      span,
    })
  const raw = value.span?.file.text.slice(value.span.start, value.span.end)
  const isText = ['str', 'path'].includes(option.type ?? 'str')
  if (!isText || !losesDigits(value.constant.value, raw ?? '')) return
  const parsedAs = option.no_log
    ? 'it as another number'
    : `${raw} as the number ${String(value.constant.value)}`
  report({
    code: 'bad-argument',
    message: `variable '${name}' is text, and YAML reads ${parsedAs}`,
    span,
    hint: option.no_log ? 'quote it' : `quote it: "${raw}"`,
  })
}

/** Whether YAML parsed a scalar such as `1.30` or `1:30` into a number that differs from its source text. */
export function losesDigits(value: unknown, raw: string): boolean {
  return typeof value === 'number' && /^[-+]?[\d_]+[.:]/.test(raw) && String(value) !== raw
}
