import type { Report } from '../../errors.js'
import { validateArgumentSpecModule } from '../../modules/control/validate-argument-spec.js'
import type { SourceFile, Span } from '../../source.js'
import type { Layer } from '../../vars/layers.js'
import type { Task } from '../plays.js'

/** What users set, and what there is that could read it. */
interface Settings {
  readonly inventory: ReadonlySet<Layer>
  readonly extraVars: ReadonlyMap<string, unknown>
  readonly tasks: readonly Task[]
  /** Names that expressions read. */
  readonly used: ReadonlySet<string>
}

/**
 * A variable of the inventory or of `-e` that nothing reads, one typing error away from a variable of a role: the role would take its
 * default without a word.
 */
export function checkMisspelt({ inventory, extraVars, tasks, used }: Settings, report: Report): void {
  const options = new Set(tasks.flatMap(optionsOf))
  if (options.size === 0) return
  const found = new Map<string, Span | undefined>()
  for (const layer of inventory) for (const [name, { origin }] of layer.vars) found.set(name, origin.span)
  for (const name of extraVars.keys()) found.set(name, undefined)
  let files: ReadonlySet<SourceFile> | undefined
  for (const [name, span] of found) {
    if (options.has(name) || used.has(name)) continue
    const meant = [...options].find((option) => isTypo(name, option))
    if (meant === undefined) continue
    files ??= filesOf(tasks)
    // `vars.NAME` and `hostvars[host].NAME` are not among the names of expressions.
    if ([...files].some(({ text }) => text.includes(name))) continue
    report({
      code: 'unused-variable',
      message: `${span ? '' : '-e: '}nothing uses the variable '${name}'`,
      span,
      hint: `did you mean '${meant}'?`,
      severity: 'warning',
    })
  }
}

/** The variables of a role, from its argument spec. */
function optionsOf({ action }: Task): string[] {
  if (action.module !== validateArgumentSpecModule || action.kind !== 'control') return []
  const args = action.args.constant?.value as { readonly argument_spec?: object } | undefined
  return Object.keys(args?.argument_spec ?? {})
}

function filesOf(tasks: readonly Task[]): ReadonlySet<SourceFile> {
  const layers = new Set(tasks.flatMap((task) => task.layers))
  const spans = [...layers].flatMap((layer) => [...layer.vars.values()].map(({ origin }) => origin.span))
  return new Set([...tasks.map(({ span }) => span), ...spans].flatMap((span) => span?.file ?? []))
}

/** One letter is missing, added or another, or two are swapped. Digits count: `web1` and `web2` are two names. */
function isTypo(name: string, known: string): boolean {
  if (Math.abs(name.length - known.length) > 1 || known.length < 5) return false
  let at = 0
  while (name[at] === known[at]) at++
  const rest = (text: string, from: number) => text.slice(at + from)
  const isOne =
    rest(name, 1) === rest(known, 1) ||
    rest(name, 0) === rest(known, 1) ||
    rest(name, 1) === rest(known, 0) ||
    (name[at] === known[at + 1] && name[at + 1] === known[at] && rest(name, 2) === rest(known, 2))
  return isOne && name.replace(/\d/g, '') !== known.replace(/\d/g, '')
}
