import { hash } from 'node:crypto'
import { z } from 'zod'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, name, reveal, secretLine, word } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const types = [
  'boolean',
  'error',
  'multiselect',
  'note',
  'password',
  'seen',
  'select',
  'string',
  'text',
  'title',
] as const

const args = z
  .strictObject({
    name: word.describe('Package.'),
    question: word.optional().describe('Question to answer, such as `postfix/mailname`.'),
    vtype: z.enum(types).optional().describe('Type of the answer.'),
    value: z
      .union([secretLine, z.boolean().transform(String), z.array(name)])
      .optional()
      .describe('The answer. The order of a list does not count.'),
    unseen: bool.default(false).describe('Do not mark the question as seen.'),
  })
  .superRefine((value, context) => {
    if (value.question === undefined && value.value !== undefined)
      context.addIssue({ code: 'custom', message: 'is required with value', path: ['question'] })
    for (const key of ['vtype', 'value'] as const)
      if (value.question !== undefined && value[key] === undefined && value.vtype !== 'seen')
        context.addIssue({ code: 'custom', message: 'is required with question', path: [key] })
  })

type Args = z.output<typeof args>

const requireDebconf = `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
`

// debconf-show hides passwords, so the script queries them with debconf-communicate and prints their hash.
const probeScript = shellScript(
  'probe-debconf',
  'probe',
  ['name', 'question', 'password'],
  `${requireDebconf}command -v debconf-show >/dev/null 2>&1 || { echo 'debconf is not installed on this host' >&2; exit 1; }
cmd_output=$(debconf-show "$name" 2>&1) || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
case $cmd_output in *'permission denied'* | *'Permission denied'*) printf '%s\\n' "$cmd_output" >&2; exit 1 ;; esac
printf '%s\\n' "$cmd_output"
if [ "$password" = yes ]; then
  found=$(printf 'GET %s\\n' "$question" | debconf-communicate "$name" 2>/dev/null) || found=''
  printf 'password %s\\n' "$(printf '%s' "\${found#0 }" | sha256sum | cut -d ' ' -f 1)"
fi`,
)

const applyScript = shellScript(
  'apply-debconf',
  'apply',
  ['unseen'],
  `${requireDebconf}if [ "$unseen" = yes ]; then debconf-set-selections -u; else debconf-set-selections; fi >&2`,
)

interface State {
  readonly answers: ReadonlyMap<string, string>
  readonly password: string | undefined
}

/** Preseeds the debconf answers of Debian packages. */
export const debconf = defineModule({
  name: 'debconf',
  doc: {
    summary: 'Answer questions of Debian packages before their installation',
    examples: [
      '- name: Choose the type of mail server\n  debconf: { name: postfix, question: postfix/main_mailer_type, vtype: select, value: Local only }',
    ],
  },
  args,
  aliases: { pkg: 'name', selection: 'question', setting: 'question', answer: 'value' },
  async probe(host, args: Args): Promise<State> {
    const password = args.vtype === 'password' ? 'yes' : 'no'
    const printed = outputText(
      (await host.query(probeScript({ name: args.name, question: args.question ?? '', password }))).stdout,
    )
    const answers = printed.split('\n').flatMap((line): [string, string][] => {
      const [, question, value = ''] = /^[* ] ([^\s:]+): ?(.*)$/.exec(line) ?? []
      return question === undefined ? [] : [[question, value]]
    })
    return { answers: new Map(answers), password: /^password (\w+)/m.exec(printed)?.[1] }
  },
  diff({ question, vtype, value: given = '' }, { answers, password }): Change<undefined> | undefined {
    if (question === undefined) return undefined
    const value = joined(given)
    const isSecret = vtype === 'password' || typeof value !== 'string'
    const current = answers.get(question)
    if (Array.isArray(given) && current?.split(', ').sort().join(', ') === given.toSorted().join(', '))
      return undefined
    if (
      vtype === 'password'
        ? password === hash('sha256', reveal(value))
        : current === normalize(vtype, reveal(value))
    )
      return undefined
    const shown = isSecret ? '' : value
    return {
      summary: [`answer ${question}${isSecret ? '' : ` with ${JSON.stringify(shown)}`}`],
      differences: isSecret ? [] : [{ subject: question, before: `${current ?? ''}\n`, after: `${shown}\n` }],
      data: undefined,
    }
  },
  async apply(host, { name, question, vtype, value = '', unseen }) {
    const stdin = `${name} ${question} ${vtype} ${normalize(vtype, reveal(joined(value)))}\n`
    await mustRun(host, applyScript({ unseen: unseen ? 'yes' : 'no' }, { stdin }), `answer ${question}`)
    return {}
  },
  result: (_args, { answers }) => ({ current: Object.fromEntries(answers) }),
})

const joined = (value: NonNullable<Args['value']>) => (Array.isArray(value) ? value.join(', ') : value)

/** Normalizes a boolean answer, because debconf accepts only `true` and `false`. */
function normalize(vtype: string | undefined, value: string): string {
  if (vtype !== 'boolean') return value
  return /^(true|yes|on|1)$/i.test(value) ? 'true' : /^(false|no|off|0)$/i.test(value) ? 'false' : value
}
