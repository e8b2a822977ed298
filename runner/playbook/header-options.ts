import { dirname, resolve } from 'node:path'
import { z } from 'zod'
import type { Report } from '../errors.js'
import type { Files } from '../syntax/files.js'
import type { MappingEntry } from '../syntax/node.js'
import { toPlain } from '../syntax/read.js'
import { parseYaml } from '../syntax/yaml.js'

/** A function, because most runs have no header. */
export const optionDeclaration = () =>
  z.strictObject({
    description: z.string().describe('The text of the help.'),
    type: z.enum(['bool', 'int', 'amount', 'str', 'path', 'list', 'version']),
    flag: z
      .string()
      .regex(/^[a-z][a-z\d-]+$/)
      .optional()
      .describe('The name of the flag, if it is not that of the variable with dashes.'),
    value: z.string().optional().describe('The placeholder of the value in the help.'),
    choices: z.array(z.string()).optional(),
    excludes: z
      .array(z.string())
      .optional()
      .describe('The variables whose flags cannot be used with this one.'),
    argument: z.boolean().optional().describe('The argument of the command sets it too.'),
    several: z.boolean().optional().describe('A str takes several values, which are joined with commas.'),
    needs_declaration: z
      .boolean()
      .optional()
      .describe('The flag is refused if a playbook without this option replaces the shipped one.'),
    prompted: z.boolean().optional().describe('Without it, the playbook asks a question.'),
    exists: z.boolean().optional().describe('The path must exist.'),
    build: z.string().optional().describe('The part after + for a version that has none.'),
    abbreviates: z.boolean().optional().describe('A unique start of the flag is enough.'),
    if_mistaken: z
      .union([z.string(), z.number()])
      .optional()
      .describe(
        'If the name of the variable is typed, but is an option of the run: refuse, or a safe value.',
      ),
    asks: z.boolean().optional().describe('If this option is set, the command shows its plan, and asks.'),
    result: z
      .boolean()
      .optional()
      .describe('Whether the command only prints a result if this option is set.'),
  })

export type TypedOption = z.infer<ReturnType<typeof optionDeclaration>> & { readonly flag: string }

/** An option without a type has no flag, and is set with `-e`. */
export type PlaybookOption = TypedOption | { readonly description: string; readonly type?: undefined }

export const dashed = (variable: string): string => variable.replaceAll('_', '-')

let declaration: ReturnType<typeof optionDeclaration> | undefined

/** Returns the declaration of an option in the header of another playbook. */
function declarationIn(path: string, name: string, files: Files, report: Report): object | undefined {
  const file = files.read(path)
  const node = file && parseYaml(file, report)
  const found: unknown = node && Object(toPlain(node))[0]?.options?.[name]
  return typeof found === 'string' ? { description: found } : found ? Object(found) : undefined
}

/** Reads an entry of `options` in a playbook's header. Its own fields override those that it takes `from` another file. */
export function readOption({ key, value }: MappingEntry, files: Files, report: Report): PlaybookOption {
  const fail = (message: string): PlaybookOption => {
    report({ code: 'structure', message, span: value.span })
    return { description: '' }
  }
  const plain = toPlain(value)
  if (typeof plain === 'string') return { description: plain.trim() }
  if (value.kind !== 'mapping') return fail(`the description of '${key}' must be text`)
  const { from, ...own } = plain as Record<string, unknown>
  const shared =
    from === undefined
      ? {}
      : declarationIn(resolve(dirname(value.span.file.path), String(from)), key, files, report)
  if (!shared) return fail(`the option '${key}': ${from} does not exist, or does not declare it`)
  declaration ??= optionDeclaration()
  const { data, error } = declaration.safeParse({ ...shared, ...own }, { jitless: true })
  if (data) return { ...data, flag: data.flag ?? dashed(key) }
  const { path, message } = error.issues[0]!
  return fail([`the option '${key}'`, ...path, message].join(': '))
}
