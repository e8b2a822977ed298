import { z } from 'zod'
import { Secret } from '../../secrets/secret.js'
import { noNul, nulMessage } from './nul.js'
import { withoutEffect } from './without-effect.js'

export { withoutNul } from './nul.js'

// Disable zod's compilation of object schemas, because a run uses each schema too rarely for it to pay off.
z.config({ jitless: true })

/** A string without NUL. Numbers are converted to strings. */
export const text = z.union([z.string().refine(noNul, nulMessage), z.number().transform(String)])

/** A non-empty, single-line string. */
export const name = text.refine((v) => v !== '' && !/[\n\r]/.test(v), 'must be one line, not empty')

/** A string or a secret. */
export const secretText = z.union([text, z.instanceof(Secret)])

/** A single-line string or secret. */
export const secretLine = secretText.refine((v) => !/[\n\r]/.test(reveal(v)), 'must be one line')

const yes = new Set(['yes', 'true', 'on', 'y', 't', '1'])
const no = new Set(['no', 'false', 'off', 'n', 'f', '0'])

/** A boolean, or a word that Ansible treats as one. */
export const bool = z.union([
  z.boolean(),
  z
    .union([z.string(), z.number()])
    .refine((v) => yes.has(`${v}`.toLowerCase()) || no.has(`${v}`.toLowerCase()), 'must be true or false')
    .transform((v) => yes.has(`${v}`.toLowerCase())),
])

/** An integer or an integer string. */
export const int = z.union([
  z.number().int(),
  z
    .string()
    .regex(/^-?\d{1,15}$/, 'must be an integer')
    .transform(Number),
])

/** A number of seconds, which may be fractional. */
export const seconds = z.union([
  z.number().nonnegative(),
  z
    .string()
    .regex(/^\d{1,12}(\.\d+)?$/, 'must be a number of seconds')
    .transform(Number),
])

/** A TCP or UDP port. */
export const port = int.refine((v) => v > 0 && v < 65536, 'must be a port from 1 to 65535')

/** A single word that cannot be mistaken for an option. */
export const word = name.refine((v) => /^[^\s-]\S*$/.test(v), 'must be one word')

export const umask = text.refine((v) => /^0?[0-7]{3}$/.test(v), "must be octal: '022'")

const pathRule = z.refine<string>(
  (v) => /^(?:\/|~[\w.-]*(?:\/|$))/.test(v),
  'must be an absolute path, or begin with ~/',
)

/**
 * A path on a host that is absolute or starts with `~/`. A trailing slash is preserved. Before a module runs, homes.ts expands
 * `~user/`, and host-paths.ts resolves the relative paths of Ansible tasks.
 */
export const path = z.string().refine(noNul, nulMessage).check(pathRule)

/** Returns whether a schema is `path`, possibly with further refinements. */
export const isPathSchema = (schema: z.core.$ZodType): boolean =>
  schema instanceof z.ZodString && (schema.def.checks ?? []).includes(pathRule)

/** A program on a host: a path, or a name to look up in PATH. */
export const program = name.refine((v) => !v.startsWith('-'), 'is not a program')

/** A path on the controller, as accepted by `Controller.find`. */
export const localPath = z.string().min(1).refine(noNul, nulMessage)

/** A list of strings. As in Ansible, a single string is split at commas. */
export const textList = z.union([
  z.array(text),
  text.transform((v) =>
    v
      .split(',')
      .map((part) => part.trim())
      .filter((part) => part !== ''),
  ),
])

/** A list of names. */
export const nameList = textList.refine((list) => list.every((v) => v !== '' && !/[\n\r]/.test(v)), {
  message: 'every name must be one line, not empty',
})

/** The name or numeric ID of a user or group. */
export const owner = name.refine(
  (v) => /^[A-Za-z0-9_][A-Za-z0-9_.@\\-]*\$?$/.test(v),
  'is not a user or group name',
)

const commonModes = new Set(
  [
    '400',
    '440',
    '444',
    '500',
    '550',
    '555',
    '600',
    '640',
    '644',
    '660',
    '664',
    '666',
    '700',
    '710',
    '711',
    '750',
  ]
    .concat(['755', '770', '775', '777', '1777', '2750', '2755', '2770', '2775', '4755', '6755'])
    .map(Number),
)

const symbolicRule = /^([ugoa]*([-+=]([rwxXst]*|[ugo]))+)(,[ugoa]*([-+=]([rwxXst]*|[ugo]))+)*$/

/**
 * An octal or symbolic file mode. A number is used as the mode bits, because YAML parses `0644` as octal. A number such as 644,
 * which looks like a mode without its leading zero, is rejected instead of being applied as 01204.
 */
export const mode = z.union([
  z
    .number()
    .int()
    .min(0)
    .max(0o7777)
    .refine((v) => !commonModes.has(v), "looks like an octal mode without its leading zero: write '0644'")
    .transform((v) => v.toString(8).padStart(4, '0')),
  z
    .string()
    .refine(
      (v) => /^0?o?[0-7]{1,4}$/.test(v) || symbolicRule.test(v),
      "must be octal ('0644') or symbolic ('u=rw,g=r')",
    )
    .transform((v) => (/^0?o?[0-7]+$/.test(v) ? v.replace(/^0?o?(?=[0-7])/, '').padStart(4, '0') : v)),
])

/** A `mode`, or `preserve` to use the source's mode. */
export const modeOrPreserve = z.union([z.literal('preserve'), mode])

/** A component of an SELinux context. */
const contextPart = text
  .refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.,:-]*$/.test(v), 'is not part of an SELinux context')
  .optional()

export const backupArg = bool
  .default(false)
  .describe('Keep a copy of the previous file in the same directory, with the time in its name.')

/** The owner, group, mode and SELinux arguments shared by all modules that write files. */
export const attributes = {
  mode: mode
    .optional()
    .describe(
      "File mode, octal (`'0644'`) or symbolic (`u=rw,g=r`). Default: 0644 for new files (in Jinja, as the umask says); existing files keep their " +
        'mode.',
    ),
  owner: owner.optional().describe('Owner: a user name or ID.'),
  group: owner.optional().describe('Group: a group name or ID.'),
  seuser: contextPart.describe(
    'User of the SELinux context. `_default` applies the policy’s value for the path.',
  ),
  serole: contextPart.describe('Role of the SELinux context.'),
  setype: contextPart.describe('Type of the SELinux context.'),
  selevel: contextPart.describe('Level of the SELinux context, such as `s0:c1`.'),
  // Files are always replaced atomically.
  ...withoutEffect('unsafe_writes'),
}

/** Returns the plain text of a value that may be a secret. */
export function reveal(value: string | Secret): string {
  return value instanceof Secret ? value.reveal() : value
}
