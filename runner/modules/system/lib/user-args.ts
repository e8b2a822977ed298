import { z } from 'zod'
import {
  bool,
  int,
  name,
  nameList,
  owner,
  path,
  program,
  reveal,
  secretLine,
  text,
} from '../../kit/schema.js'

const passwdField = name.refine((v) => !v.includes(':'), 'must have no colon')

/** Checks for a crypt(3) hash or a lock marker. A plaintext password must be rejected, as /etc/shadow would expose it. */
const isHash = (value: string) => /^(!{0,2}\$[0-9a-z]+\$[^:]+|[!*]+)$/.test(value)

export const userArgs = z.strictObject({
  name: owner,
  uid: int.optional(),
  uid_min: int.optional().describe('Lowest UID for a new user.'),
  uid_max: int.optional().describe('Highest UID for a new user.'),
  group: owner.optional().describe('Primary group.'),
  groups: nameList.optional().describe('Supplementary groups.'),
  append: bool.default(false).describe('Add the user to `groups` without removing it from others.'),
  shell: program.optional(),
  home: path.optional(),
  comment: passwdField.or(z.literal('')).optional(),
  create_home: bool.default(true),
  move_home: bool.default(false).describe('Move the contents of the home directory if `home` changes.'),
  password: secretLine
    .refine(
      (v) => isHash(reveal(v)),
      'must be a hash, as printed by `openssl passwd -6`, or ! or * for no password',
    )
    .or(z.literal(''))
    .optional()
    .describe(
      'Password hash, as in /etc/shadow. `!` and `*` disable password login. Only Jinja takes an empty one.',
    ),
  update_password: z.enum(['always', 'on_create']).default('always'),
  system: bool.default(false).describe('Create a system account.'),
  skeleton: path.optional().describe('Template directory for a new home directory. Default: /etc/skel.'),
  umask: text
    .refine((v) => /^0?[0-7]{3}$/.test(v), "must be octal: '077'")
    .optional()
    .describe('umask for a new home directory.'),
  non_unique: bool.default(false).describe('Allow a UID that is already used.'),
  expires: z
    .union([
      z.number(),
      z
        .string()
        .regex(/^-?\d+(\.\d+)?$/, 'must be seconds since 1970')
        .transform(Number),
    ])
    .optional()
    .describe('Expiry date of the account, in seconds since 1970. A negative value means never.'),
  password_lock: bool.optional().describe('Lock the password. Its hash is kept.'),
  password_expire_max: int.optional().describe('Maximum age of the password, in days.'),
  password_expire_min: int.optional().describe('Minimum age of the password, in days.'),
  password_expire_warn: int.optional().describe('Days of warning before the password expires.'),
  password_expire_account_disable: int
    .optional()
    .describe('Days after the password has expired until the account is disabled.'),
  generate_ssh_key: bool
    .default(false)
    .describe('Generate an SSH key pair for the user, unless the file exists.'),
  ssh_key_file: text
    .refine((v) => v !== '' && !/[\n\r]/.test(v), 'must be a path')
    .optional()
    .describe(
      'File of the private key, relative to the home directory. Default: `.ssh/id_TYPE`, such as `.ssh/id_rsa`.',
    ),
  ssh_key_type: z.enum(['rsa', 'ed25519', 'ecdsa', 'dsa']).default('rsa').describe('Type of the SSH key.'),
  ssh_key_bits: int.optional().describe('Size of the SSH key. Default: the default of `ssh-keygen`.'),
  ssh_key_comment: name
    .optional()
    .describe('Comment of the SSH key. Default: `ansible-generated on` and the hostname.'),
  ssh_key_passphrase: secretLine.optional().describe('Passphrase of the SSH key. Default: none.'),
  force: bool
    .default(false)
    .describe(
      'With `absent`: remove the user even while logged in. With `generate_ssh_key`: replace the key.',
    ),
  remove: bool.default(false).describe('With `absent`: also remove the home directory.'),
  state: z.enum(['present', 'absent']).default('present'),
  local: bool
    .default(false)
    .describe('Look for the user in /etc/passwd only, not in directories such as LDAP.'),
})

export type UserArgs = z.output<typeof userArgs>
