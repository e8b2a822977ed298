import { allTasks } from '../playbook/check/index.js'
import type { Plan, Task } from '../playbook/plays.js'
import type { Python } from '../python/index.js'
import { isPythonModule } from '../python/modules.js'
import { formatPosition, type Span } from '../source.js'

/** Returns the locations of the tasks that run through Python, by module. A task that is loaded twice is listed once. */
export function pythonTasks(tasks: readonly Task[]): Map<string, Span[]> {
  const found = new Map<string, Map<string, Span>>()
  for (const { action, span } of tasks) {
    if (!isPythonModule(action.module)) continue
    const { name, lacking } = action.module.python
    const title = lacking.length > 0 ? `${name}, for ${lacking.join(', ')}` : name
    found.set(title, (found.get(title) ?? new Map()).set(formatPosition(span), span))
  }
  return new Map([...found].map(([title, spans]) => [title, [...spans.values()]]))
}

/** Formats locations as `site.yml:3:7 and 2 more`. */
export const formatLocations = ([first, ...others]: readonly Span[]): string =>
  `${first ? formatPosition(first) : ''}${others.length > 0 ? ` and ${others.length} more` : ''}`

/** Returns the notice for a run that is known to need Python, or an empty list. */
export function pythonNotice(plan: Plan, { ansible, modules, used }: Python): string[] {
  const tasks = modules.isUsed ? [...pythonTasks(plan.plays.flatMap(allTasks))] : []
  const lines = [
    ...tasks.map(([title, spans]) => `  on hosts: ${title} (${formatLocations(spans)})`),
    ...[...used].map((plugin) => `  on the controller: ${plugin}`),
  ]
  if (lines.length === 0) return []
  return [
    [`this run needs Python and uses ansible-core ${ansible.installation.version}`, ...lines].join('\n'),
  ]
}
