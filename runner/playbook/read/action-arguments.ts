import { z } from 'zod'
import { didYouMean } from '../../errors.js'
import type { Compiled } from '../../expression/index.js'
import { mayBeAnsible } from '../../expression/language.js'
import type { ControlModule } from '../../modules/control/control.js'
import { coerceAnsibleArgs } from '../../modules/kit/convert.js'
import { withSamplePaths } from '../../modules/kit/host-paths.js'
import { type Problem, problemsOf } from '../../modules/kit/problems.js'
import { unsupportedReason } from '../../modules/kit/unsupported-arguments.js'
import type { MappingEntry, Node } from '../../syntax/node.js'
import { losesDigits } from '../check/role-specs.js'
import { dialectOf } from '../dialect.js'
import type { FoundModule } from './action-names.js'
import type { Reader } from './context.js'

/** Returns a module's argument names, or undefined if it accepts any key. The result is cached per module. */
export function argumentNames(found: FoundModule): ReadonlySet<string> | undefined {
  const { module } = found
  if (namesByModule.has(module)) return namesByModule.get(module)
  const shape = shapeOf(module.args)
  const special = found.kind === 'control' ? specialArguments(found.module) : []
  const names = shape && new Set([...Object.keys(shape), ...special])
  namesByModule.set(module, names)
  return names
}

const namesByModule = new WeakMap<FoundModule['module'], ReadonlySet<string> | undefined>()

function specialArguments(module: ControlModule): string[] {
  return [...(module.conditions ?? []), ...(module.expressions ?? [])]
}

/** Returns the fields of an object schema, unwrapping transforms. Returns undefined if the schema accepts any key. */
function shapeOf(schema: z.ZodType): Record<string, z.ZodType> | undefined {
  if (schema instanceof z.ZodObject)
    return schema.def.catchall instanceof z.ZodNever ? (schema.shape as Record<string, z.ZodType>) : undefined
  if (schema instanceof z.ZodPipe) return shapeOf(schema.def.in as z.ZodType)
  return undefined
}

/** Reports unknown arguments and invalid constant values. Without `values`, it checks only the names. */
export function checkArguments(
  found: FoundModule,
  entry: MappingEntry,
  args: readonly MappingEntry[],
  values: readonly [string, Compiled][] | undefined,
  reader: Reader,
): void {
  const known = argumentNames(found)
  let unknown = false
  for (const { key, keySpan } of args) {
    if (!known || known.has(key)) continue
    unknown = true
    reader.report({
      code: 'unknown-argument',
      span: keySpan,
      ...unknownArgument(found.module.name, key, known),
    })
  }
  if (!unknown && values) checkConstants(found, entry, args, values, reader)
}

function unknownArgument(module: string, key: string, known: ReadonlySet<string>) {
  const reason = unsupportedReason(module, key)
  if (reason !== undefined) return { message: `'${module}' does not take '${key}'`, hint: reason }
  const guess = didYouMean(key, known)
  const hint = guess ? `did you mean '${guess}'?` : `its arguments are: ${[...known].join(', ')}`
  return { message: `'${module}' has no argument '${key}'`, hint }
}

/** Validates the values of constant arguments. Templated arguments only count as present. */
function checkConstants(
  found: FoundModule,
  entry: MappingEntry,
  args: readonly MappingEntry[],
  values: readonly [string, Compiled][],
  reader: Reader,
): void {
  const dynamic = new Set<string>()
  for (const [name, value] of values) if (!value.constant) dynamic.add(name)
  const constants = values.filter(([name]) => !dynamic.has(name))
  const written = Object.fromEntries(constants.map(([key, value]) => [key, value.constant?.value]))
  const given = mayBeAnsible(entry.keySpan.file) ? withSamplePaths(found.module, written) : written
  const isAnsible = dialectOf(entry.keySpan).convertsArguments
  const first = validateCached(found.module.args, given)
  const validation =
    first.issues && isAnsible
      ? validateCached(found.module.args, coerceAnsibleArgs(found.module.args, given) as typeof given)
      : first
  if (!validation.issues) {
    checkDigits(found, args, validation.data, isAnsible ? 'warning' : 'error', reader)
    return
  }
  const shape = shapeOf(found.module.args)
  for (const issue of validation.issues) {
    const name = String(issue.path[0] ?? '')
    // A constraint across several arguments may be satisfied by one whose value is not known yet.
    const value = constants.find(([key]) => key === name)?.[1].constant?.value
    const isCrossFieldError = dynamic.size > 0 && shape?.[name]?.safeParse(value).success
    if (isCrossFieldError || dynamic.has(name) || (name === '' && dynamic.size > 0)) continue
    const at: Node | undefined = args.find((arg) => arg.key === name)?.value
    reader.report({
      code: 'bad-argument',
      message: at
        ? `argument '${issue.path.join('.')}' of '${found.module.name}': ${issue.message}`
        : name
          ? `'${found.module.name}' needs the argument '${name}'`
          : `'${found.module.name}': ${issue.message}`,
      span: at?.span ?? entry.keySpan,
    })
  }
}

/** The result of validating arguments: the parsed data or the problems. */
interface Validation {
  readonly data?: unknown
  readonly issues?: readonly Problem[]
}

const validationCache = new WeakMap<z.ZodType, Map<string, Validation>>()

/** The cache size per module. With more distinct argument sets than this, repeats are unlikely. */
const maxCachedValidations = 200

/** Validates arguments, with caching. Many tasks have identical constant arguments and differ only in their templates. */
function validateCached(schema: z.ZodType, args: Readonly<Record<string, unknown>>): Validation {
  const known = validationCache.getOrInsertComputed(schema, () => new Map<string, Validation>())
  // Do not cache NaN, which JSON turns into null, or long arguments, which rarely repeat.
  const key = Object.values(args).some(Number.isNaN) ? '' : JSON.stringify(args)
  const validation = known.get(key) ?? validate(schema, args)
  if (key !== '' && key.length < 500 && known.size < maxCachedValidations) known.set(key, validation)
  return validation
}

function validate(schema: z.ZodType, args: unknown): Validation {
  const parsed = schema.safeParse(args)
  return parsed.success ? { data: parsed.data } : { issues: problemsOf(parsed.error) }
}

/** Reports a string argument that YAML parsed as a number and that lost digits as a result. */
function checkDigits(
  found: FoundModule,
  args: readonly MappingEntry[],
  parsed: unknown,
  severity: 'warning' | 'error',
  { report }: Reader,
): void {
  for (const { key, value } of args) {
    if (value.kind !== 'scalar' || !losesDigits(value.value, value.raw)) continue
    if (typeof (parsed as Record<string, unknown>)[key] !== 'string') continue
    report({
      code: 'bad-argument',
      message: `argument '${key}' of '${found.module.name}' is text, and YAML reads ${value.raw} as the number ${value.value}`,
      span: value.span,
      hint: `quote it: "${value.raw}"`,
      severity,
    })
  }
}
