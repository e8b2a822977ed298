import { z } from 'zod'
import { creation, deletion } from '../../changes.js'
import { takenIds } from '../files/lib/missing-owners.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, owner } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { accountPrograms } from './lib/account-files.js'
import { loginDefaults } from './lib/user-plan.js'

const args = z.strictObject({
  name: owner,
  gid: int.optional(),
  gid_min: int.optional().describe('Lowest GID for a new group.'),
  gid_max: int.optional().describe('Highest GID for a new group.'),
  non_unique: bool.default(false).describe('Allow a GID that is already used.'),
  force: bool
    .default(false)
    .describe('With `absent`: remove the group even if it is the primary group of a user.'),
  state: z.enum(['present', 'absent']).default('present'),
  local: bool
    .default(false)
    .describe('Look for the group in /etc/group only, not in directories such as LDAP.'),
  system: bool.default(false).describe('Create a system group.'),
})

type Args = z.output<typeof args>

const printGroup = `if [ "$local" = no ] && command -v getent >/dev/null 2>&1; then
  getent group -- "$name" || [ $? -eq 2 ]
else
  awk -F: -v name="$name" '$1 == name' /etc/group
fi`

const probeScript = shellScript('probe-group', 'probe', ['name', 'local'], printGroup)

// groupdel refuses to remove a user's primary group. This script finds such a user.
const memberScript = shellScript(
  'members-of-group',
  'probe',
  ['name'],
  `gid=$(awk -F: -v name="$name" '$1 == name { print $3; exit }' /etc/group) || exit 1
awk -F: -v gid="$gid" 'gid != "" && $4 == gid { print $1; exit }' /etc/passwd`,
)

const applyScript = shellScript(
  'apply-group',
  'apply',
  ['words', 'name', 'local'],
  `${accountPrograms}eval "$words" >&2 || exit 1
${printGroup}`,
)

/** Manages user groups. */
export const group = defineModule({
  name: 'group',
  doc: {
    summary: 'Manage groups',
    description: 'Works also on hosts without `groupadd`, such as Alpine.',
    examples: ['- name: Create the group k3s\n  group: { name: k3s, system: true }'],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args) {
    return {
      gid: gidOf((await host.query(probeScript({ name: args.name, local: yesNo(args.local) }))).stdout),
    }
  },
  diff(args, { gid }): Change<keyof typeof programs> | undefined {
    if (args.state === 'absent')
      return gid === undefined
        ? undefined
        : { summary: [deletion(`group ${args.name}`)], provides: [`gid:${gid}`], data: 'remove' }
    if (gid === undefined)
      return { summary: [creation(`group ${args.name}`)], provides: [`group:${args.name}`], data: 'create' }
    if (args.gid === undefined || args.gid === gid) return undefined
    return { summary: [`gid ${gid} → ${args.gid} of ${args.name}`], data: 'change' }
  },
  async findMissing(host, { name, gid, non_unique, force }, { data }) {
    if (data !== 'remove') return gid === undefined || non_unique ? [] : takenIds(host, { name, gid })
    const member = force ? '' : outputText((await host.query(memberScript({ name }))).stdout)
    return member === '' ? [] : [`no_user:${member}`]
  },
  async apply(host, args, { data }) {
    const script = applyScript({
      words: joinWords(wordsOf(args, data)),
      name: args.name,
      local: yesNo(args.local),
    })
    const gid = gidOf((await mustRun(host, script, `${data} group ${args.name}`)).stdout)
    return gid === undefined ? {} : { gid }
  },
  result: (args, { gid }) => ({
    name: args.name,
    state: args.state,
    system: args.system,
    gid: args.gid ?? gid ?? null,
  }),
})

function wordsOf(
  { name, gid, gid_min, gid_max, system, non_unique, force }: Args,
  verb: keyof typeof programs,
): string[] {
  const id = gid === undefined ? [] : ['-g', `${gid}`, ...(non_unique ? ['-o'] : [])]
  const range = loginDefaults({ GID_MIN: gid_min, GID_MAX: gid_max })
  const actionOptions = {
    create: [...id, ...range, ...(system ? ['-r'] : [])],
    change: id,
    remove: force ? ['-f'] : [],
  }
  return [programs[verb], ...actionOptions[verb], '--', name]
}

const programs = { create: 'groupadd', change: 'groupmod', remove: 'groupdel' } as const

function gidOf(printed: Buffer): number | undefined {
  const entry = outputText(printed)
  const [, , gid] = entry.split(':')
  if (entry !== '' && !/^\d+$/.test(gid ?? ''))
    throw new ModuleFailure(`the group database printed ${JSON.stringify(entry)}`)
  return entry === '' ? undefined : Number(gid)
}
