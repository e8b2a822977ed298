import { z } from 'zod'
import { hashedName, matchesHost, parseKnownHosts } from '../../transport/ssh/known-hosts/file.js'
import { planEdit, probedLines } from '../files/edit/edit.js'
import { applyFile } from '../files/lib/apply.js'
import { probeFile } from '../files/lib/probe.js'
import { fileFields } from '../files/lib/result.js'
import { singleDiff } from '../kit/ansible-result.js'
import { inTaskOf, isAnsibleTask } from '../kit/ansible-task.js'
import { bool, name, path } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'

const args = z
  .strictObject({
    name: name
      .refine((v) => /^\S+$/.test(v) && !v.includes(','), 'must be one name')
      .describe('Name or address of the host; with another port than 22, `[host]:2222`.'),
    key: name
      .optional()
      .describe(
        'Line for known_hosts, such as `host ssh-ed25519 AAAA…`. Required with `present`. With `absent`, only this key is removed.',
      ),
    path: path
      .default('~/.ssh/known_hosts')
      .describe('Path of the known_hosts file. Its directory must exist.'),
    hash_host: bool
      .optional()
      .describe(
        'Hash the host name. Default: existing entries keep their form, new ones are not hashed; in playbooks with Jinja, false.',
      ),
    state: z.enum(['present', 'absent']).default('present'),
  })
  .superRefine(({ state, key, name }, context) => {
    if (state === 'absent' && key === undefined) return
    const [entry] = parseKnownHosts(key ?? '', '')
    if (!entry || !matchesHost(entry, name.toLowerCase()))
      context.addIssue({
        code: 'custom',
        message: 'must be a line of known_hosts that begins with the name',
        path: ['key'],
      })
  })

type Args = z.output<typeof args>

/** Manages SSH host keys in a known_hosts file. */
export const knownHosts = editsSharedFile({
  name: 'known_hosts',
  doc: {
    summary: 'Manage host keys in known_hosts',
    description: 'An existing key of the same type is replaced. Hashed names are recognized.',
    examples: [
      '- name: Add the key of the Git server\n  known_hosts: { name: git.example, key: git.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0 }',
    ],
  },
  args,
  aliases: { host: 'name' },
  canPrefetch: true,
  ansibleDefaults: { hash_host: false },
  ansibleFields: (fields, differences) => ({ diff: singleDiff(differences, fields) }),
  probe: (host, args: Args) => probeFile(host, { path: args.path, follow: true, contentLimit: 1024 * 1024 }),
  diff(args, probed) {
    if (probed.file.kind === 'absent' && args.state === 'absent') return undefined
    const before = probedLines(probed)
    const isPrivate = probed.file.kind === 'absent' && !isAnsibleTask(args)
    const fileOptions = inTaskOf(args, { backup: false, ...(isPrivate && { mode: '0600' }) })
    return planEdit(fileOptions, probed, before, linesAfter(args, before.lines))
  },
  apply: (host, _args, { data }) => applyFile(host, data),
  result: (args, probed) => ({
    ...fileFields(probed.path, probed.file),
    name: args.name,
    state: args.state,
  }),
})

function linesAfter(args: Args, lines: readonly string[]): readonly string[] {
  const wanted = parseKnownHosts(args.key ?? '', '')[0]
  let found = false
  const kept = lines.filter((line) => {
    const [entry] = parseKnownHosts(line, '')
    if (!entry || !matchesHost(entry, args.name.toLowerCase())) return true
    if (!wanted) return entry.revoked || entry.authority
    if (
      entry.keyType !== wanted.keyType ||
      entry.revoked !== wanted.revoked ||
      entry.authority !== wanted.authority
    )
      return true
    if (args.state === 'absent') return !entry.key.equals(wanted.key)
    // A host may have several revoked keys and certificate authorities, so keep the other ones.
    if ((entry.revoked || entry.authority) && !entry.key.equals(wanted.key)) return true
    const same = !found && !needsHashChange(args, line) && entry.key.equals(wanted.key)
    found ||= same
    return same
  })
  if (args.state === 'absent' || found) return kept
  const words = args.key!.trim().split(/\s+/)
  if (args.hash_host) words[words[0]!.startsWith('@') ? 1 : 0] = hashedName(args.name.toLowerCase())
  return [...kept, words.join(' ')]
}

const namesOf = (line: string): string => /^\s*(?:@\S+\s+)?(\S*)/.exec(line)![1]!

/** Returns whether `hash_host` requires hashing or unhashing a line's name. Name lists and patterns cannot be hashed. */
function needsHashChange({ hash_host, key = '' }: Args, line: string): boolean {
  if (namesOf(line).startsWith('|')) return hash_host === false && !namesOf(key).startsWith('|')
  return hash_host === true && !/[,*?]/.test(namesOf(line))
}
