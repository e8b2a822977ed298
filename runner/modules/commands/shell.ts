import { z } from 'zod'
import { Secret } from '../../secrets/secret.js'
import { defineModule } from '../kit/module.js'
import { program, reveal, secretText } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import {
  ansibleOutput,
  displayProgram,
  enterChdir,
  guardArgs,
  guardResult,
  missingForCommand,
  probeGuards,
  runCommand,
  stripArg,
  textLocale,
} from './creates-removes.js'

const args = z.strictObject({
  cmd: secretText
    .refine((v) => reveal(v).trim() !== '', 'the command is empty')
    .describe('Commands for the shell.'),
  executable: program.default('/bin/sh').describe('Name or path of the shell.'),
  ...guardArgs,
  strip_empty_ends: stripArg,
})

type Args = z.output<typeof args>

const script = shellScript(
  'shell',
  'apply',
  ['chdir', 'executable', 'program'],
  `${textLocale}${enterChdir}enter_chdir || exit 127
exec "$executable" -c "$program"`,
)

/** Runs a shell command line. */
export const shell = defineModule({
  name: 'shell',
  doc: {
    summary: 'Run shell commands on the host',
    description:
      'Values that templates insert become part of the program: quote them with `quote()`, or use `command`.',
    examples: [
      '- name: Count the pods\n  shell: k3s crictl pods | wc -l\n  register: pods\n  changed_when: false',
    ],
  },
  args,
  freeForm: 'cmd',
  canDetach: true,
  canOverlap: true,
  probe: (host, args: Args) => probeGuards(host, args),
  diff(args, state) {
    if (state.skip !== undefined) return undefined
    return {
      summary: [displayProgram(reveal(args.cmd).trim().split(/\s+/))],
      provides: ['*'],
      data: undefined,
    }
  },
  findMissing: (host, args) => missingForCommand(host, args, joinWords([args.executable])),
  apply(host, args) {
    const stdin =
      args.stdin === undefined ? {} : { stdin: reveal(args.stdin) + (args.stdin_add_newline ? '\n' : '') }
    const values = { chdir: args.chdir ?? '', executable: args.executable, program: args.cmd }
    return runCommand(host, args, displayCommand(args.cmd), script(values, stdin))
  },
  ansibleFields: ansibleOutput,
  result: (args, state) => guardResult(displayCommand(args.cmd), state),
})

function displayCommand(cmd: string | Secret): string {
  return cmd instanceof Secret ? '***' : cmd
}
