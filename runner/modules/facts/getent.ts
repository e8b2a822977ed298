import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { bool, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  database: text.describe('passwd, group, hosts, services, …'),
  key: text.optional().describe('Entry to read. Default: all entries.'),
  service: text.optional().describe('Source to use instead of the ones in nsswitch.conf.'),
  split: text
    .optional()
    .describe('Separator of the fields. Default: `:`, or white space for databases that use it.'),
  fail_key: bool.default(true).describe('Fail if the entry does not exist. If false, its value is null.'),
})

type Args = z.output<typeof args>

const script = shellScript(
  'getent',
  'probe',
  ['database', 'key', 'service'],
  `set --
[ -z "$service" ] || set -- -s "$service"
set -- "$@" "$database"
[ -z "$key" ] || set -- "$@" "$key"
getent "$@"
code=$?
# Exit code 2 means that the key was not found.
[ "$code" -eq 2 ] && { echo '== absent'; exit 0; }
exit "$code"`,
)

const colonDatabases = new Set(['passwd', 'shadow', 'group', 'gshadow'])

/** Reads an NSS database of the host, such as passwd. */
export const getent = defineModule({
  name: 'getent',
  doc: {
    summary: 'Read users, groups or another database of the host',
    description:
      'Sets `facts.getent_DATABASE` (in Jinja `ansible_facts.getent_passwd`, …): a list of fields for each entry.',
    examples: ['- name: Find the home of debian\n  getent: { database: passwd, key: debian }'],
  },
  args,
  async probe(host, { database, key = '', service = '' }: Args) {
    const { stdout } = await host.query(script({ database, key, service }))
    return stdout.toString('utf8')
  },
  diff({ database, key, fail_key }, output) {
    if (fail_key && output.includes('== absent')) throw new ModuleFailure(`${database} has no entry ${key}`)
    return undefined
  },
  apply: async () => ({}),
  result({ database, key, split }, output) {
    const isAbsent = output.includes('== absent')
    const separator = split ?? (colonDatabases.has(database) ? ':' : /\s+/)
    const entries = isAbsent
      ? [[key, null] as const]
      : output
          .split('\n')
          .filter(Boolean)
          .map((line) => {
            const [name = '', ...fields] = line.split(separator)
            return [name, fields] as const
          })
    const facts = { [`getent_${database}`]: Object.fromEntries(entries) }
    return { facts, ansible_facts: facts }
  },
})
