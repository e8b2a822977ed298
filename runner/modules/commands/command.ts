import { z } from 'zod'
import { Secret } from '../../secrets/secret.js'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { bool, reveal, secretText, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinExpandedWords, joinWords, splitShellWords, WordsError } from '../kit/shell-words.js'
import { withoutEffect } from '../kit/without-effect.js'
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

const inlineOption = /^(creates|removes|chdir|stdin|executable|warn)=/

const args = z
  .strictObject({
    cmd: secretText
      .optional()
      .describe('Command line. It is split into arguments as Ansible does, and not interpreted by a shell.'),
    argv: z.array(text).min(1).optional().describe('Command and arguments as a list, instead of `cmd`.'),
    expand_argument_vars: bool
      .default(true)
      .describe('Replace `$NAME` with the variable of the environment, and `~` with the home directory.'),
    ...guardArgs,
    strip_empty_ends: stripArg,
    ...withoutEffect('executable'),
  })
  .superRefine((value, context) => {
    if ((value.cmd === undefined) === (value.argv === undefined))
      context.addIssue({ code: 'custom', message: 'set either the command line or argv' })
    if (value.cmd !== undefined) checkLine(reveal(value.cmd), context)
  })

function checkLine(line: string, context: z.RefinementCtx) {
  const issue = (message: string) => context.addIssue({ code: 'custom', path: ['cmd'], message })
  try {
    const words = splitShellWords(line)
    if (words.length === 0) issue('the command is empty')
    const option = words.find((word) => inlineOption.test(word))
    if (option)
      issue(
        `${option.replace(/=.*/s, '')}= inside the command line has no effect: set it as an argument of the module`,
      )
  } catch (error) {
    if (!(error instanceof WordsError)) throw error
    issue(error.message)
  }
}

type Args = z.output<typeof args>

const script = shellScript(
  'command',
  'apply',
  ['chdir', 'words'],
  `${textLocale}${enterChdir}enter_chdir || exit 127
set -- "exec $words"
# Unset the script variables, so that the command cannot mistake them for environment variables.
unset words chdir
eval "$1"`,
)

function wordsOf({ argv, cmd }: Args): string[] {
  return argv ?? splitShellWords(reveal(cmd!))
}

/** Runs a program without a shell. */
export const command = defineModule({
  name: 'command',
  doc: {
    summary: 'Run a command on the host, without a shell',
    description:
      'Globs, pipes and redirections are not interpreted; use `shell` for these. `$NAME` is replaced only where the ' +
      'environment has NAME. The task always reports a change, unless `creates` or `removes` skips it or ' +
      '`changed_when` decides otherwise.',
    examples: [
      '- name: List the nodes\n  command: k3s kubectl get nodes -o json\n  register: nodes\n  changed_when: false',
      '- name: Extract the archive once\n  command:\n    argv: [tar, -xf, /tmp/a.tar]\n    chdir: /opt\n    creates: /opt/a',
    ],
  },
  args,
  freeForm: 'cmd',
  canDetach: true,
  canOverlap: true,
  probe: (host, args: Args) => probeGuards(host, args),
  diff(args, state) {
    if (state.skip !== undefined) return undefined
    return { summary: [displayProgram(wordsOf(args))], provides: ['*'], data: undefined }
  },
  findMissing(host, args) {
    // Do not reveal the program name of a secret command line.
    const [program = ''] = args.cmd instanceof Secret ? [] : wordsOf(args)
    const join = args.expand_argument_vars ? joinExpandedWords : joinWords
    return missingForCommand(host, args, program === '' ? '' : join([program]))
  },
  async apply(host, args) {
    const line = (args.expand_argument_vars ? joinExpandedWords : joinWords)(wordsOf(args))
    const words = args.cmd instanceof Secret ? new Secret(line) : line
    const displayedCommand = args.cmd instanceof Secret ? '***' : wordsOf(args)
    try {
      return await runCommand(
        host,
        args,
        displayedCommand,
        script({ chdir: args.chdir ?? '', words }, stdinOf(args)),
      )
    } catch (error) {
      throw startFailure(error, wordsOf(args)[0]!) ?? error
    }
  },
  ansibleFields: ansibleOutput,
  result: (args, state) => guardResult(args.cmd instanceof Secret ? '***' : wordsOf(args), state),
})

/** Returns a failure with `changed: false` if the shell could not start the program. As in Ansible, `rc` is then the errno. */
function startFailure(error: unknown, program: string): ModuleFailure | undefined {
  if (!(error instanceof ModuleFailure) || typeof error.fields.stderr !== 'string') return undefined
  const { rc } = error.fields
  const stderr = error.fields.stderr.trimEnd()
  const reasons = ['not found', 'No such file or directory', 'Permission denied']
  const reason = reasons.find(
    (one) => stderr.endsWith(`${program}: ${one}`) || stderr.endsWith(`${program}: cannot execute: ${one}`),
  )
  if ((rc !== 127 && rc !== 126) || reason === undefined) return undefined
  const msg = `could not run ${program}: ${reason}`
  return new ModuleFailure(msg, {
    ...error.fields,
    rc: reason === 'Permission denied' ? 13 : 2,
    msg,
    changed: false,
  })
}

function stdinOf({ stdin, stdin_add_newline }: Args) {
  if (stdin === undefined) return {}
  return { stdin: reveal(stdin) + (stdin_add_newline ? '\n' : '') }
}
