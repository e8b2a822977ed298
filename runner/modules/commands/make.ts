import { z } from 'zod'
import { execution } from '../../changes.js'
import { findPath } from '../files/lib/fragments.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { outputFields } from '../kit/outcome.js'
import { int, name, path, program, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { enterChdir } from './creates-removes.js'

const target = name.refine((v) => !v.startsWith('-'), 'is not a target')

const args = z
  .strictObject({
    chdir: path.describe('Directory to run make in.'),
    target: target.optional().describe('Target to build. Default: the first one in the makefile.'),
    targets: z.array(target).optional().describe('Several targets.'),
    file: path.optional().describe('Path of the makefile.'),
    params: z
      .record(
        z.string().regex(/^[^-=\s][^=\s]*$/),
        z.union([text, z.boolean().transform((v) => (v ? 'True' : 'False'))]).nullable(),
      )
      .default({})
      .describe('Variables for make. A variable without a value is passed as a target or word.'),
    jobs: int
      .refine((v) => v > 0, 'must be positive')
      .optional()
      .describe('Number of jobs to run at the same time.'),
    make: program.optional().describe('Name or path of make. Default: `gmake` or `make`.'),
  })
  .superRefine((value, context) => {
    if (value.target !== undefined && value.targets !== undefined)
      context.addIssue({ code: 'custom', message: 'cannot be used together with target', path: ['targets'] })
  })

type Args = z.output<typeof args>

const setUpMake = `enter_chdir || exit 1
if [ -z "$make" ]; then make=$(command -v gmake) || make='make'; fi
command -v "$make" >/dev/null 2>&1 || { echo 'make is not installed on this host' >&2; exit 127; }
eval "set -- $words"
`

// `make -q` builds nothing. It exits with 0 if up to date, 1 if not, and 2 on an error, which the real run then reports.
const probeScript = shellScript(
  'probe-make',
  'probe',
  ['chdir', 'make', 'words'],
  `${enterChdir}${findPath}fs_expand "$chdir"
fs_find "$fs_path" || { echo missing; exit 0; }
${setUpMake}LC_ALL=C
export LC_ALL
cmd_output=$("$make" "$@" -q 2>&1 >/dev/null)
printf '%s\\n%s\\n' "$?" "$cmd_output"`,
)

const applyScript = shellScript(
  'apply-make',
  'apply',
  ['chdir', 'make', 'words'],
  `${enterChdir}${setUpMake}"$make" "$@"`,
)

function wordsOf({ target, targets, file, params, jobs }: Args): string[] {
  return [
    ...(jobs === undefined ? [] : ['-j', `${jobs}`]),
    ...(file === undefined ? [] : ['-f', file]),
    ...(targets ?? (target === undefined ? [] : [target])),
    ...Object.entries(params).map(([key, value]) => (value === null ? key : `${key}=${value}`)),
  ]
}

const valuesOf = (args: Args) => ({
  chdir: args.chdir,
  make: args.make ?? '',
  words: joinWords(wordsOf(args)),
})

/** Builds makefile targets. */
export const make = defineModule({
  name: 'make',
  doc: {
    summary: 'Build targets of a makefile',
    description: 'Nothing runs if `make -q` says that the targets are up to date.',
    examples: ['- name: Build the program\n  make: { chdir: /opt/src/app, target: all, jobs: 4 }'],
  },
  args,
  async probe(host, args: Args) {
    const printed = (await host.query(probeScript(valuesOf(args)))).stdout.toString().trim()
    const [queryStatus = '', ...outputLines] = printed.split('\n')
    return { queryStatus, outputLines }
  },
  diff(args, { queryStatus, outputLines }): Change<readonly string[]> | undefined {
    if (queryStatus === '0') return undefined
    const commandLine = ['make', ...wordsOf(args)].join(' ')
    return {
      summary: [execution(commandLine)],
      ...(queryStatus === 'missing' ? { requires: [`file:${args.chdir}`] } : {}),
      provides: ['*'],
      data: outputLines,
    }
  },
  // A recursive make inherits -q and can cause spurious errors, so report only the errors for a missing target.
  async findMissing(_host, _args, { data }) {
    const error = data.find((line) => /No rule to make target|No targets specified/.test(line))
    if (error) throw new ModuleFailure(error)
    return []
  },
  async apply(host, args) {
    const fields = outputFields(await host.run(applyScript(valuesOf(args))))
    const command = ['make', ...wordsOf(args)].join(' ')
    if (fields.rc === 0) return { ...fields, command }
    throw new ModuleFailure(`${command} failed in ${args.chdir}: ${fields.stderr || fields.stdout}`, fields)
  },
  result: ({ chdir, target = null, targets = null, params, file = null, jobs = null }) => ({
    ...{ chdir, target, targets, params, file, jobs },
  }),
})
