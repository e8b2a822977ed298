import { didYouMean, type Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import { dialectOf } from '../dialect.js'
import { type Handler, type Task, taskOfHandler } from '../plays.js'
import { tagPattern } from '../read/tag-pattern.js'

/** The strings that notify the handlers of a play: their names, `role : name`, and their topics. */
export interface NotifyTargets {
  readonly names: ReadonlySet<string>
  /** Patterns for handler names that contain templates. */
  readonly patterns: readonly RegExp[]
}

export function notifyTargetsOf(handlers: readonly Handler[]): NotifyTargets {
  const tasks = handlers.map(taskOfHandler)
  const namedHandlers = tasks.flatMap(({ name, role }) => (name ? [{ name, role }] : []))
  const spellings = (text: string, role: Task['role']): string[] =>
    role ? [text, `${role.name} : ${text}`] : [text]
  return {
    names: new Set([
      ...namedHandlers.flatMap(({ name, role }) =>
        name.constant ? spellings(String(name.constant.value), role) : [],
      ),
      ...tasks.flatMap(({ listen }) => listen),
    ]),
    patterns: namedHandlers.flatMap(({ name, role }) =>
      name.constant ? [] : spellings(String(name.written ?? '<%= %>'), role).map(tagPattern),
    ),
  }
}

/** Reports each constant `notify` name that matches no handler. */
export function checkNotify(task: Task, { names, patterns }: NotifyTargets, report: Report): void {
  for (const name of task.notify) {
    const text = constantText(name)
    if (text === undefined || names.has(text) || patterns.some((pattern) => pattern.test(text))) continue
    const guess = didYouMean(text, names)
    report({
      code: 'missing-handler',
      message: `no handler '${text}' is defined in this play`,
      span: name.span,
      hint: guess && `did you mean '${guess}'?`,
      // Only a warning, because Ansible roles may notify other roles' handlers. The task fails later if it reports a change.
      ...(dialectOf(name.span).warnsOfUnknownNames && { severity: 'warning' }),
    })
  }
}

function constantText({ constant }: Compiled): string | undefined {
  return constant && constant.value !== null ? String(constant.value) : undefined
}
