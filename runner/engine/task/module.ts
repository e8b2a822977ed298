import { posix } from 'node:path'
import { phraseTexts } from '../../changes.js'
import type { ItemResult } from '../../events.js'
import { floatsAsText } from '../../expression/float.js'
import { isMapping } from '../../expression/jinja/values/values.js'
import { asAnsibleTask, isAnsibleTask } from '../../modules/kit/ansible-task.js'
import { coerceAnsibleArgs } from '../../modules/kit/convert.js'
import {
  type AnyModule,
  type ApplyHost,
  type Change,
  type Controller,
  ModuleFailure,
  type ProbeHost,
  type Resource,
  type ResultFields,
  Unpredictable,
} from '../../modules/kit/module.js'
import { problemsOf } from '../../modules/kit/problems.js'
import type { Action } from '../../playbook/plays.js'
import type { PlannedChange } from '../host/host.js'
import type { Applier } from './applier.js'
import { UnknownError } from './unknown.js'

/** The result of a module's probe, and the change that it plans. */
export interface Planned {
  readonly args: unknown
  readonly fields: ResultFields
  readonly change: Change<unknown> | undefined
  /** The result of `Module.filesRead` for the probed state. */
  readonly filesRead?: readonly string[] | undefined
}

/** Runs a module's prepare, probe and diff phases, none of which writes anything. @throws ModuleFailure, HostError */
export async function planModule(
  module: AnyModule,
  args: unknown,
  host: ProbeHost,
  controller: Controller,
): Promise<Planned> {
  const prepared = module.prepare ? await module.prepare(args, controller) : args
  const state = await module.probe(host, prepared)
  return {
    args: prepared,
    fields: module.result?.(prepared, state) ?? {},
    change: module.diff(prepared, state) as Change<unknown> | undefined,
    filesRead: module.filesRead?.(state),
  }
}

/** The module did not run, so the task itself is at fault. */
export class InvalidArguments extends ModuleFailure {}

/**
 * Parses arguments with the module's schema.
 * @param isAnsible true for an Ansible task: values that the schema rejects are coerced by Ansible's rules
 * @param keepsFloats true for a module that sets or prints variables, so floats must not be converted
 * @throws ModuleFailure listing each invalid argument
 */
export function validate(
  module: Pick<AnyModule, 'name' | 'args' | 'ansibleDefaults'>,
  given: unknown,
  isAnsible: boolean,
  keepsFloats = false,
): unknown {
  const defaults = isAnsible ? module.ansibleDefaults : undefined
  const values = defaults ? { ...defaults, ...(given as object) } : given
  const first = module.args.safeParse(keepsFloats ? values : floatsAsText(values))
  const parsed =
    first.success || !isAnsible
      ? first
      : module.args.safeParse(coerceAnsibleArgs(module.args, floatsAsText(values)))
  if (parsed.success) return parsed.data
  const problems = problemsOf(parsed.error).map(({ path, message }) =>
    path.length > 0 ? `argument '${path.join('.')}': ${message}` : message,
  )
  throw new InvalidArguments(`${module.name}: ${problems.join('; ')}`)
}

const validatedArgsCache = new WeakMap<object, object>()

/** Validates the arguments of an action. Constant arguments are the same on all hosts, so their result is cached. */
export function validateFor(action: Action, given: unknown, isAnsible: boolean): unknown {
  const isControl = action.kind === 'control'
  const parse = (): unknown => {
    const args = validate(action.module, given, isAnsible, isControl)
    return isAnsible && !isControl && isMapping(args) ? asAnsibleTask(args) : args
  }
  if (!action.args.constant || typeof given !== 'object' || given === null) return parse()
  return validatedArgsCache.getOrInsertComputed(given, () => Object.freeze(parse() as object))
}

/** The outcome of a module on one host: unchanged, predicted or applied. */
export type ModuleOutcome = Pick<ItemResult, 'status' | 'summary' | 'differences' | 'message'> & {
  readonly fields: ResultFields
}

/** Applies a change, or predicts it if there is no applier. @throws ModuleFailure, HostError, UnknownError */
export async function applyOrPredict(
  module: AnyModule,
  planned: Planned,
  host: ApplyHost,
  applier: Applier | undefined,
  earlier: readonly PlannedChange[],
): Promise<ModuleOutcome> {
  const { change, fields } = planned
  if (!change) {
    const unchanged = { summary: [], differences: [], fields }
    // Some modules report a task that `creates` makes unnecessary as skipped.
    return fields.skipped === true
      ? { ...unchanged, status: 'skipped', message: String(fields.msg) }
      : { ...unchanged, status: 'ok' }
  }
  const { differences = [] } = change
  checkRequirements(change.requires ?? [], applier ? [] : earlier, fields)
  if (!applier) {
    checkRequirements(await findMissing(module, planned.args, host, change, earlier), earlier)
    return predict(planned, earlier)
  }
  const applied = await applier(module, host, planned.args, change)
  // Applying may turn out to change nothing, for example if a download matches the existing file.
  const isSame = change.waits || applied.changed === false
  return {
    status: isSame ? 'ok' : 'changed',
    summary: applied.changed === false ? [] : phraseTexts(change.summary),
    differences: applied.changed === false ? [] : differences,
    fields: { ...fields, ...applied },
  }
}

/**
 * Predicts the change of a task with `check_mode: true` in a real run. Its outcome is never unknown, because ordinary tasks
 * depend on it: if there is no prediction, the task is skipped.
 * @throws ModuleFailure, HostError
 */
export async function predictInRealRun(
  module: AnyModule,
  planned: Planned,
  host: ApplyHost,
  earlier: readonly PlannedChange[],
): Promise<ModuleOutcome> {
  const assumed = isAnsibleTask(Object(planned.args)) ? [uncheckedByAnsible(planned)] : earlier
  try {
    return await applyOrPredict(module, planned, host, undefined, assumed)
  } catch (error) {
    if (!(error instanceof UnknownError)) throw error
    const { message } = error
    return { status: 'skipped', message, summary: [], differences: [], fields: { msg: message } }
  }
}

/** Returns the prerequisites that Ansible's check mode takes for granted: the parent directory, the owner and the groups. */
function uncheckedByAnsible({ args, fields }: Planned): PlannedChange {
  const { owner, group, groups } = args as ResultFields
  const accounts = [`user:${owner}`, ...[group, groups].flat().map((name) => `group:${name}`)]
  return { task: '', provides: [`file:${posix.dirname(String(fields.path ?? fields.dest))}`, ...accounts] }
}

/** Returns the last change that may provide anything, or any resource of this kind. */
const possibleProvider = (resource: Resource, earlier: readonly PlannedChange[]): PlannedChange | undefined =>
  earlier.findLast(
    ({ provides }) => provides.includes('*') || provides.includes(resource.replace(/:.*/s, ':*')),
  )

/** Returns the resources that a change needs and the host lacks. @throws UnknownError if an earlier task might fix a failure */
async function findMissing(
  module: AnyModule,
  args: unknown,
  host: ProbeHost,
  change: Change<unknown>,
  earlier: readonly PlannedChange[],
): Promise<readonly Resource[]> {
  try {
    return (await module.findMissing?.(host, args, change)) ?? []
  } catch (error) {
    if (error instanceof Unpredictable) throw new UnknownError(error.message, error.message)
    const wildcardChange = possibleProvider(change.provides?.[0] ?? '', earlier)
    throw wildcardChange && error instanceof ModuleFailure ? new UnknownError(wildcardChange.task) : error
  }
}

/** Predicts a change in check mode. Check mode never waits, so the outcome of waiting for a condition is unknown. */
function predict({ change, fields }: Planned, earlier: readonly PlannedChange[]): ModuleOutcome {
  const { differences = [], waits } = change ?? {}
  const summary = phraseTexts(change?.summary ?? [])
  const last = earlier.at(-1)
  if (waits === true) {
    if (last?.task) throw new UnknownError(last.task)
    throw new UnknownError(summary.join(', '), `check mode does not ${summary.join(', ')}`)
  }
  return { status: waits ? 'ok' : 'changed', summary, differences, fields }
}

/**
 * Checks that each missing resource is provided by an earlier predicted change. If an earlier change may provide anything
 * (`*`), the result is unknown. If none provides the resource, the task fails, as applying it would.
 */
function checkRequirements(
  requires: readonly Resource[],
  earlier: readonly PlannedChange[],
  { path, dest, state }: ResultFields = {},
): void {
  // Playbooks read `state` of a failed `file` task to learn that a path is missing.
  const found = state === 'absent' && path !== undefined ? { path, dest, state } : {}
  for (const resource of requires) {
    if (earlier.some((change) => change.provides.includes(resource))) continue
    const wildcardChange = possibleProvider(resource, earlier)
    if (wildcardChange) throw new UnknownError(wildcardChange.task)
    const reason = reasonFor(resource)
    throw new ModuleFailure(reason, {
      ...found,
      missing: resource,
      ...ansibleMessageFields(resource, reason),
    })
  }
}

const kinds: Readonly<Record<string, string>> = {
  file: 'the file or directory',
  unit: 'the unit',
  command: 'the command',
  package: 'the package',
  user: 'the user',
  group: 'the group',
  sysctl: 'the kernel setting',
  node: 'the node',
  module: 'the kernel module',
  filesystem: 'the file system type',
  device: 'the device',
  chain: 'the chain',
  profile: 'the application profile',
}

/** Messages for resources that require something to be absent, such as an unused ID or a removed user. */
const conflictMessages: Readonly<Record<string, (name: string) => string>> = {
  uid: (id) => `the UID ${id} belongs to another user`,
  gid: (id) => `the GID ${id} belongs to another group`,
  no_user: (name) => `the group is the primary group of the user ${name}`,
}

/** Adds Ansible's wording for a missing service, because playbooks match on it in `msg`. */
function ansibleMessageFields(resource: Resource, reason: string): ResultFields {
  const [, name] = /^unit:(.*?)(?:\.service)?$/.exec(resource) ?? []
  return name === undefined ? {} : { msg: `${reason} (Could not find the requested service ${name}: host)` }
}

function reasonFor(resource: Resource): string {
  const [kind = '', ...words] = resource.split(':')
  const name = words.join(':')
  return conflictMessages[kind]?.(name) ?? `${kinds[kind] ?? kind} ${name} does not exist`
}
