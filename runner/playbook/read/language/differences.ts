import type { Report } from '../../../errors.js'
import type { Compiled, Scope } from '../../../expression/compiled.js'
import { isGuessed, javascriptHint } from '../../../expression/language.js'
import { beforeImpure } from '../../../expression/purity.js'
import { formatPosition } from '../../../source.js'
import type { MappingNode, Node } from '../../../syntax/node.js'
import { asJavascript } from './conditions.js'

/** Returns the value of a condition, or undefined if it fails. */
function attempt(condition: Compiled, scope: Scope): unknown {
  try {
    return condition.evaluate(scope)
  } catch {
    return undefined
  }
}

/** Makes a condition in a file of unknown language warn whenever JavaScript would give it another value. */
export function withComparison(jinja: Compiled, text: string, { span }: Node): Compiled {
  // `in` on a list has no use in JavaScript.
  const javascript = isGuessed(span.file) && !/\sin\s/.test(text) && asJavascript(text, span)
  if (!javascript) return jinja
  let hasWarned = false
  const evaluate = (scope: Scope): unknown => {
    let value: unknown
    try {
      value = jinja.evaluate(scope)
      return value
    } finally {
      const other = hasWarned ? undefined : attempt(javascript, scope)
      if (typeof other === 'boolean' && other !== value) {
        beforeImpure(scope, 'volatile')
        hasWarned = scope.effects?.warn !== undefined
        scope.effects?.warn?.(
          `${formatPosition(span)}: this condition is read as Jinja, as in Ansible; JavaScript gives another result. ${javascriptHint}`,
        )
      }
    }
  }
  return { ...jinja, evaluate }
}

/** The keys of a task, with the scalar values as text. The arguments of a module are `key=value` words in either form. */
type Words = Readonly<Record<string, string | undefined>>

function textOf(node: Node): string {
  if (node.kind === 'scalar') return String(node.value)
  return node.kind === 'mapping'
    ? node.entries.map(({ key, value }) => `${key}=${textOf(value)}`).join(' ')
    : ''
}

const isCommand = (key: string): boolean => ['command', 'shell', 'script', 'raw'].includes(key)
const isFreeForm = (task: MappingNode, key: string): boolean =>
  task.entries.some((entry) => entry.key === key && entry.value.kind === 'scalar')

/** What tasks without any expression do in Jinja and not in JavaScript. */
const differences: readonly (readonly [
  effect: string,
  applies: (words: Words, task: MappingNode) => boolean,
])[] = [
  [
    'set_fact with key=value sets text, not a number',
    ({ set_fact }, task) => isFreeForm(task, 'set_fact') && /=-?[\d.]+(?:\s|$)/.test(set_fact!),
  ],
  [
    'a backslash in key=value begins an escape',
    (words, task) =>
      Object.entries(words).some(
        ([key, text]) => !isCommand(key) && isFreeForm(task, key) && /^\w+=.*\\[\\'"abfnrtvxu]/s.test(text!),
      ),
  ],
  [
    'a lone backslash is removed from a command',
    ({ shell }, task) => isFreeForm(task, 'shell') && / \\ {2}/.test(shell!),
  ],
  [
    'check_mode: true skips a command',
    (words) =>
      words.check_mode === 'true' &&
      Object.keys(words).some(isCommand) &&
      !/(?:creates|removes)=/.test(Object.values(words).join()),
  ],
  ['retries: 0 ignores until', ({ retries, until }) => retries === '0' && until !== undefined],
  [
    'the first host decides for all whether the play ends',
    ({ meta, when }) => (meta === 'end_play' || meta === 'end_batch') && when !== undefined,
  ],
  [
    'sysctl with reload: false leaves the running kernel alone',
    ({ sysctl = '' }) => /reload=(?:false|no)/.test(sysctl) && !sysctl.includes('sysctl_set='),
  ],
  ['a relative dest of fetch starts at the playbook', ({ fetch = '' }) => /dest=["']?[^/~"']/.test(fetch)],
]

/** Warns about the first task that means something else in JavaScript. */
export function warnOfDifference(node: Node | undefined, report: Report): boolean {
  if (node?.kind === 'sequence') return node.items.some((item) => warnOfDifference(item, report))
  if (node?.kind !== 'mapping') return false
  const words = Object.fromEntries(node.entries.map(({ key, value }) => [key, textOf(value)]))
  const [effect] = differences.find(([, applies]) => applies(words, node)) ?? []
  if (effect === undefined)
    return node.entries.some(({ value }) => value.kind === 'sequence' && warnOfDifference(value, report))
  const message = `this file has no sign of its language, so it is read as in Ansible: ${effect}`
  report({ code: 'template', severity: 'warning', message, span: node.span, hint: javascriptHint })
  return true
}
