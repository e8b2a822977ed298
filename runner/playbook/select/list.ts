import type { Compiled } from '../../expression/compiled.js'
import { validateArgumentSpecModule } from '../../modules/control/validate-argument-spec.js'
import type { Plan, PlanNode, Play, RoleInfo, Task } from '../plays.js'
import { tagsOf } from './tags.js'

/** Returns a task's name as written, or its module's name if it has none. */
export function titleOf(task: Task): string {
  return task.name ? asWritten(task.name) : task.action.module.name
}

/** Returns the value if it is constant, otherwise its source text. */
function asWritten({ constant, span }: Compiled): string {
  if (constant) return Array.isArray(constant.value) ? constant.value.join(',') : String(constant.value)
  return span ? span.file.text.slice(span.start, span.end) : ''
}

function playHeading(play: Play, index: number): string {
  const pattern = asWritten(play.hosts)
  return `  play #${index + 1} (${pattern}): ${play.name ? asWritten(play.name) : pattern}\tTAGS: [${play.keywords.tags.join(', ')}]`
}

/** Selects the information to list for each play. */
export interface Listing {
  /** Returns the hosts of a play. If absent, hosts are not listed. */
  readonly hosts?: ((play: Play) => readonly string[]) | undefined
  readonly tasks: boolean
  readonly tags: boolean
  /** Whether to abbreviate a task: role variable validation is omitted, and a conditional include is not expanded. */
  readonly isBrief?: ((task: Task) => boolean) | undefined
}

/** Formats `--list-hosts`, `--list-tasks` and `--list-tags` as Ansible does, but also lists the tasks of includes. */
export function listPlan(plan: Plan, listing: Listing): string {
  return [...new Set(plan.playbooks)]
    .map((name) => {
      const plays = plan.plays.filter(({ playbook }) => playbook === name)
      return `\nplaybook: ${name}\n${plays.map((play, index) => formatPlay(play, index, listing)).join('')}`
    })
    .join('')
}

function formatPlay(
  play: Play,
  index: number,
  { hosts, tasks, tags, isBrief = () => false }: Listing,
): string {
  const names = hosts?.(play)
  const lists = [
    ...(tasks ? ['    tasks:', ...play.nodes.flatMap((node) => nodeLines(node, '      ', isBrief))] : []),
    ...(tags ? [`      TASK TAGS: [${[...tagsOf(play.nodes)].sort().join(', ')}]`] : []),
  ]
  return [
    `\n${playHeading(play, index)}`,
    ...(names ? [`    pattern: ['${asWritten(play.hosts)}']`, `    hosts (${names.length}):`] : []),
    ...(names ?? []).map((name) => `      ${name}`),
    ...lists,
  ]
    .join('\n')
    .concat('\n')
}

function nodeLines(node: PlanNode, indent: string, isBrief: (task: Task) => boolean): string[] {
  const line = (title: string, role: RoleInfo | undefined, tags: readonly string[]): string =>
    `${indent}${role ? `${role.name} : ` : ''}${title}\tTAGS: [${[...tags].sort().join(', ')}]`
  const lineOf = (task: Task): string => line(titleOf(task), task.role, task.keywords.tags)
  switch (node.kind) {
    case 'meta':
      return node.implicit ? [] : [line(node.name ? asWritten(node.name) : 'meta', node.role, node.tags)]
    case 'task':
      return node.action.module === validateArgumentSpecModule && isBrief(node) ? [] : [lineOf(node)]
    case 'include': {
      const { task, children } = node
      const inside = (at: string): string[] => children.flatMap((child) => nodeLines(child, at, isBrief))
      if (!isBrief(task)) return [lineOf(task), ...inside(`${indent}  `)]
      if (task.keywords.when.length === 0 && children.length > 0) return inside(indent)
      const title = [titleOf(task), ...(task.name ? [] : task.action.parts.map(asWritten))].join(' ')
      return [line(title, task.role, task.keywords.tags)]
    }
    case 'block':
      return [...node.block, ...node.rescue, ...node.always].flatMap((child) =>
        nodeLines(child, indent, isBrief),
      )
  }
}
