import { editDistance, type Report } from '../../errors.js'
import { validateArgumentSpecModule } from '../../modules/control/validate-argument-spec.js'
import type { SourceFile, Span } from '../../source.js'
import type { Layer } from '../../vars/layers.js'
import { layersOfTasks, type Task } from '../plays.js'

/** The variables that the user sets, and the code that may read them. */
interface Settings {
  readonly inventory: ReadonlySet<Layer>
  readonly extraVars: ReadonlyMap<string, unknown>
  readonly extraVarsOfFiles?: ReadonlySet<string> | undefined
  readonly playbookOptions: ReadonlySet<string>
  readonly tasks: readonly Task[]
  /** The variable names that expressions read. */
  readonly used: ReadonlySet<string>
  readonly ownNames: ReadonlySet<unknown>
}

/**
 * Reports an unused inventory or `-e` variable whose name is close to a playbook or role option, since that option would
 * silently use its default. This is an error for `-e` if the playbook declares options, and a warning otherwise.
 */
export function checkMisspelt(settings: Settings, report: Report): void {
  const { inventory, extraVars, extraVarsOfFiles, playbookOptions, tasks, used, ownNames } = settings
  const specs = [...new Set(tasks.map(specOf))]
  const options = new Set([...playbookOptions, ...specs.flatMap((spec) => Object.keys(spec ?? {}))])
  if (options.size === 0) return
  const inventoryNames = new Map<string, Span | undefined>()
  for (const layer of inventory)
    for (const [name, { origin }] of layer.vars) inventoryNames.set(name, origin.span)
  let files: ReadonlySet<SourceFile> | undefined
  for (const name of new Set([...inventoryNames.keys(), ...extraVars.keys()])) {
    if (options.has(name) || used.has(name) || ownNames.has(name)) continue
    const isExtra = extraVars.has(name) && !inventoryNames.has(name)
    const isOnCommandLine = isExtra && !extraVarsOfFiles?.has(name)
    const suggestion =
      [...(isOnCommandLine ? playbookOptions : [])].find((option) => isNear(name, option)) ??
      [...options].find((option) => isTypo(name, option))
    if (suggestion === undefined) continue
    files ??= filesOf(tasks, inventory)
    if (isRead(name, files)) continue
    // An `-e` file may be shared with other playbooks, so a plural such as `namespaces` in it is only a warning.
    const isError = playbookOptions.size > 0 && (isOnCommandLine || (isExtra && name !== `${suggestion}s`))
    const span = inventoryNames.get(name)
    report({
      code: 'unused-variable',
      message: `${span ? '' : '-e: '}nothing uses the variable '${name}'`,
      span,
      hint: `did you mean '${suggestion}'?${isError ? ' If the variable is your own, give it a default in the inventory' : ''}`,
      ...(!isError && { severity: 'warning' }),
    })
  }
}

/** Searches the source for `vars.NAME` and `hostvars[host].NAME`, which `used` omits. Bare names may be in comments. */
function isRead(name: string, files: ReadonlySet<SourceFile>): boolean {
  const word = RegExp.escape(name)
  const pattern = new RegExp(
    String.raw`vars(?:\[.*\]|\.\w+)?\??\.${word}\b|['"]${word}['"]\s*(?:[\])]|,\s*default)`,
  )
  return [...files].some(({ text }) => pattern.test(text))
}

/** Returns the argument spec that a task validates. */
export function specOf({ action }: Task): object | undefined {
  if (action.module !== validateArgumentSpecModule || action.kind !== 'control') return undefined
  return (action.args.constant?.value as { readonly argument_spec?: object } | undefined)?.argument_spec
}

function filesOf(tasks: readonly Task[], inventory: ReadonlySet<Layer>): ReadonlySet<SourceFile> {
  const layers = new Set([...inventory, ...layersOfTasks(tasks)])
  const spans = [...layers].flatMap((layer) => [...layer.vars.values()].map(({ origin }) => origin.span))
  return new Set([...tasks.map(({ span }) => span), ...spans].flatMap((span) => span?.file ?? []))
}

/** Whether the names differ by one edit or transposition. Names that differ only in digits (`web1`, `web2`) do not match. */
function isTypo(name: string, known: string): boolean {
  if (Math.abs(name.length - known.length) > 1 || known.length < 5) return false
  return editDistance(name, known) === 1 && name.replace(/\d/g, '') !== known.replace(/\d/g, '')
}

/** A looser match than `isTypo`, for playbook options: accepts short names, ignores case and allows two edits in long names. */
const isNear = (name: string, known: string): boolean =>
  editDistance(name.toLowerCase(), known) <= (known.length < 8 ? 1 : 2)
