import type { MappingNode } from '../../syntax/node.js'
import { dialectOf } from '../dialect.js'
import type { Task } from '../plays.js'
import type { Reader } from './context.js'

/** Validates `async` and `poll`. Only single-script modules can detach. In Ansible tasks, others may run synchronously. */
export function checkAsync(task: Task, mapping: MappingNode, reader: Reader): void {
  const { action } = task
  const entry = (name: string) => mapping.entries.find(({ key }) => key === name)
  const [async, poll] = [entry('async'), entry('poll')]
  if (poll && !async && !dialectOf(mapping.span).allowsIdleKeywords)
    reader.report({
      code: 'structure',
      message: "'poll' without 'async'",
      span: poll.keySpan,
      hint: 'async sets how many seconds the task may take',
    })
  const canDetach = action.kind === 'module' && action.module.canDetach
  const canWait =
    action.kind === 'module' &&
    dialectOf(mapping.span).awaitsAnyAsyncModule &&
    String(task.poll?.constant?.value) !== '0'
  if (async && !canDetach && !canWait)
    reader.report({
      code: 'unsupported-key',
      message: `'${action.module.name}' cannot be 'async'`,
      span: async.keySpan,
      hint: 'command, shell, script, package, apt, dnf, apk, pacman and zypper can',
    })
  for (const value of [task.async, task.poll])
    if (value?.constant && !/^\d+(\.\d+)?$/.test(String(value.constant.value)))
      reader.report({
        code: 'structure',
        message: `'${value === task.async ? 'async' : 'poll'}' must be a number of seconds`,
        span: value.span,
      })
}
