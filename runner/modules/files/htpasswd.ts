import { z } from 'zod'
import type { Change } from '../kit/module.js'
import { attributes, bool, name, path, reveal, secretLine } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { failMissing, missingFile, planEdit, probedLines, probeEdit } from './edit/edit.js'
import { isHashOf, type Scheme, schemes } from './edit/htpasswd.js'
import { applyFile } from './lib/apply.js'
import { missingOwners } from './lib/missing-owners.js'
import type { FileChanges } from './lib/plan.js'

const args = z
  .strictObject({
    path: path.describe('File with users and their passwords.'),
    name: name.refine((v) => !v.includes(':'), 'must not contain a colon').describe('User.'),
    password: secretLine.optional().describe('Password. Required with `present`.'),
    state: z.enum(['present', 'absent']).default('present'),
    hash_scheme: z
      .enum(Object.keys(schemes) as [Scheme, ...Scheme[]])
      .default('apr_md5_crypt')
      .describe('How a new password is hashed.'),
    create: bool.default(true).describe('Create the file and its parent directories if they do not exist.'),
    ...attributes,
  })
  .superRefine((value, context) => {
    if (value.state === 'present' && value.password === undefined)
      context.addIssue({ code: 'custom', message: 'is required with state: present', path: ['password'] })
  })

type Args = z.output<typeof args>

const fileArgs = (args: Args) => ({ ...args, name: undefined, backup: false })

/** Manages users in a web server's password file. */
export const htpasswd = editsSharedFile({
  name: 'htpasswd',
  doc: {
    summary: 'Manage users in a password file of a web server',
    description:
      'For basic authentication with nginx, Apache and others. Neither passwords nor hashes are shown.',
    examples: [
      '- name: Let the administrator in\n  htpasswd: { path: /etc/nginx/users, name: admin, password: <%= admin_password %>, group: www-data, mode: "0640" }',
    ],
  },
  args,
  aliases: { dest: 'path', destfile: 'path', username: 'name', crypt_scheme: 'hash_scheme' },
  probe: (host, args: Args) => probeEdit(host, fileArgs(args)),
  diff(args, probed): Change<FileChanges> | undefined {
    const { name: user, password, state, create } = args
    const isAbsent = probed.file.kind === 'absent'
    if (isAbsent && state === 'absent') return undefined
    if (isAbsent && !create) return missingFile(probed.path, `add ${user} to ${probed.path}`)
    const before = probedLines(probed)
    const isUserLine = (line: string) => line.startsWith(`${user}:`)
    const withoutBlankLines = (lines: readonly string[]) => lines.filter((line) => line.trim() !== '')
    const plain = reveal(password ?? '')
    const at = before.lines.findIndex(isUserLine)
    const hashMatches = at >= 0 && isHashOf(before.lines[at]!.slice(user.length + 1), plain)
    const line = `${user}:${hashMatches || state === 'absent' ? '' : schemes[args.hash_scheme](plain)}`
    const after =
      state === 'absent'
        ? at < 0
          ? before.lines
          : withoutBlankLines(before.lines.filter((one) => !isUserLine(one)))
        : hashMatches
          ? before.lines
          : at < 0
            ? [...withoutBlankLines(before.lines), line]
            : withoutBlankLines(before.lines.map((one, index) => (index === at ? line : one)))
    const change = planEdit(fileArgs(args), probed, before, after)
    const maskHashes = (text: string) => text.replace(/^([^:\n]+):.*$/gm, '$1:***')
    return (
      change && {
        ...change,
        differences: (change.differences ?? []).map((one) => ({
          ...one,
          before: maskHashes(one.before),
          after: maskHashes(one.after),
        })),
      }
    )
  },
  findMissing: (host, args) => missingOwners(host, args),
  apply(host, args, { data, requires }) {
    if (data.kind === 'attributes' && requires?.includes(`file:${data.path}`)) return failMissing(args.path)
    return applyFile(host, data)
  },
  result: ({ path }) => ({ path }),
})
