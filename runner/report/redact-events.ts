import type {
  CustomData,
  Emit,
  HostTaskResult,
  ItemResult,
  Reporter,
  RunEvent,
  Summary,
  TaskInfo,
} from '../events.js'
import { maskProblem } from '../problems.js'
import type { Redactor } from '../secrets/redact.js'

/**
 * Creates the `emit` function that all output goes through. It redacts all text from users and hosts. Statuses and the names
 * of fields, modules and hosts are exempt, because a `no_log` task may have printed the same word.
 */
export function createRedactingEmit(redactor: Redactor, reporters: readonly Reporter[]): Emit {
  return (event) => {
    const redacted = redactEvent(event, redactor)
    for (const reporter of reporters) reporter.handle(redacted)
  }
}

function redactEvent(event: RunEvent, redactor: Redactor): RunEvent {
  const { text } = redactor
  const taskOf = (task: TaskInfo): TaskInfo => {
    const name = text(task.name)
    const includes = task.includes && text(task.includes)
    return name === task.name && includes === task.includes ? task : { ...task, name, includes }
  }
  switch (event.type) {
    case 'run_started':
    case 'batch_started':
      return event
    case 'play_started':
    case 'play_finished':
      return { ...event, play: text(event.play) }
    case 'task_started':
    case 'task_finished':
      return { ...event, task: taskOf(event.task) }
    case 'host_output':
      return { ...event, task: taskOf(event.task), text: text(event.text) }
    case 'waiting':
      return { ...event, task: taskOf(event.task), subject: text(event.subject) }
    case 'retrying':
      return { ...event, task: taskOf(event.task), message: text(event.message) }
    case 'host_finished': {
      const task = taskOf(event.task)
      const result = redactResult(event.result, redactor)
      return task === event.task && result === event.result ? event : { ...event, task, result }
    }
    case 'message':
      return { ...event, text: text(event.text) }
    case 'run_finished':
      return {
        ...event,
        ...(event.next !== undefined && { next: text(event.next) }),
        ...(event.custom && { custom: redactCustom(event.custom, redactor) }),
        ...(event.summaries && { summaries: event.summaries.map((each) => redactSummary(each, redactor)) }),
      }
  }
}

function redactResult(result: HostTaskResult, redactor: Redactor): HostTaskResult {
  const items = redactList(result.items, (item) => redactItem(item, redactor))
  return items === result.items ? result : { ...result, items }
}

function redactItem(item: ItemResult, redactor: Redactor): ItemResult {
  return redactFields(item, (name, value) => {
    if (name === 'status') return value
    if (name === 'result') return redactValues(value as ItemResult['result'], redactor)
    if (name === 'problems' || name === 'warnings')
      return (value as ItemResult['problems'])?.map((each) => maskProblem(each, redactor.text))
    if (name !== 'differences') return redactor.clean(value)
    return redactList(value as ItemResult['differences'], (each) => redactValues(each, redactor))
  })
}

const redactSummary = ({ rows, ...summary }: Summary, redactor: Redactor): Summary => ({
  ...redactValues(summary, redactor),
  ...(rows && { rows: rows.map((row) => ({ ...row, text: redactor.text(row.text) })) }),
})

function redactCustom({ run, hosts }: CustomData, redactor: Redactor): CustomData {
  return {
    run: redactValues(run, redactor),
    hosts: Object.fromEntries(
      Object.entries(hosts).map(([name, values]) => [name, redactValues(values, redactor)]),
    ),
  }
}

function redactValues<T extends object>(fields: T, redactor: Redactor): T {
  return redactFields(fields, (_, value) => redactor.clean(value))
}

/** Redacts an object's values but not its keys. To avoid copying, it returns the same object if nothing changed. */
function redactFields<T extends object>(fields: T, redact: (name: string, value: unknown) => unknown): T {
  let copy: Record<string, unknown> | undefined
  for (const name of Object.keys(fields)) {
    const value = (fields as Record<string, unknown>)[name]
    const shown = redact(name, value)
    if (shown === value) continue
    copy ??= Object.assign({}, fields) as Record<string, unknown>
    copy[name] = shown
  }
  return (copy as T | undefined) ?? fields
}

function redactList<T>(list: readonly T[], redact: (item: T) => T): readonly T[] {
  const shown = list.map(redact)
  return shown.some((item, index) => item !== list[index]) ? shown : list
}
