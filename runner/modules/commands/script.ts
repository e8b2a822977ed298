import { basename } from 'node:path'
import { z } from 'zod'
import { execution } from '../../changes.js'
import { decryptArg, withDecryption } from '../files/lib/content.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Controller, defineModule } from '../kit/module.js'
import { program, reveal, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords, splitShellWords, WordsError } from '../kit/shell-words.js'
import {
  enterChdir,
  guardArgs,
  guardResult,
  missingForCommand,
  probeGuards,
  runCommand,
  textLocale,
} from './creates-removes.js'

const args = z
  .strictObject({
    cmd: text.describe(
      'Path of a script on the controller, followed by its arguments. Relative paths are searched in `files/`.',
    ),
    executable: program.optional().describe('Interpreter. Default: the one in the first line of the script.'),
    ...guardArgs,
    decrypt: decryptArg,
  })
  .superRefine((value, context) => {
    try {
      if (splitShellWords(value.cmd).length > 0) return
      context.addIssue({ code: 'custom', message: 'has no script', path: ['cmd'] })
    } catch (error) {
      if (!(error instanceof WordsError)) throw error
      context.addIssue({ code: 'custom', message: error.message, path: ['cmd'] })
    }
  })

type Args = z.output<typeof args> & {
  /** Added by `prepare`. */
  readonly program?: Buffer
}

const script = shellScript(
  'run-script',
  'apply',
  ['chdir', 'executable', 'interpreter', 'program', 'words', 'mask'],
  `[ -n "$mask" ] || mask=$(umask)
umask 077
folder=''
trap '[ -z "$folder" ] || rm -rf -- "$folder"' EXIT
trap 'exit 143' HUP INT TERM
put_script() {
  [ -z "$folder" ] || rm -rf -- "$folder"
  folder=$(mktemp -d "$1/.tsplay.XXXXXX") && printf '%s' "$program" >"$folder/script" && chmod 700 "$folder/script"
}
can_run() {
  [ -n "$executable" ] || { printf '#!/bin/sh\\n' >"$folder/try" && chmod 700 "$folder/try" && "$folder/try"; }
}
temp=\${TMPDIR:-/tmp} home=\${HOME:-/var/tmp}
if { { put_script "$temp" && can_run; } || { put_script "$home" && can_run; }; } 2>/dev/null; then
  interpreter=''
else
  # Both directories are full, read-only or mounted noexec. An interpreter only needs to read the file.
  { put_script "$temp" || put_script "$home" || put_script /dev/shm; } 2>/dev/null || put_script /var/tmp || exit 1
fi
umask "$mask"
${textLocale}${enterChdir}enter_chdir || exit 127
if [ -n "$executable" ]; then set -- "$executable"; else eval "set -- $interpreter"; fi
set -- "$@" "$folder/script"
eval "set -- \\"\\$@\\" $words"
"$@"`,
)

/** Returns the command that the kernel would start for a program: its interpreter with at most one argument. None for a binary. */
export function interpreterOf(program: Buffer): string[] {
  const head = program.subarray(0, 256).toString('utf8')
  const [, path, argument] = /^#![ \t]*(\S+)[ \t]*([^\n]*)/.exec(head) ?? []
  if (path === undefined) return head.includes('\0') ? [] : ['/bin/sh']
  return [path, argument!.trim()].filter((word) => word !== '')
}

/** Runs a script from the controller on the host. */
export const runScript = defineModule({
  name: 'script',
  doc: {
    summary: 'Run a local script on the host',
    description:
      'The script is copied to the host and removed afterwards. If /tmp and the home directory are mounted noexec, its ' +
      'interpreter reads it. The task always reports a change, unless `creates` or `removes` skips it.',
    examples: [
      '- name: Run the benchmark script\n  script: { cmd: measure.sh --fast, creates: /var/lib/measured }',
    ],
  },
  args: args as z.ZodType<Args>,
  freeForm: 'cmd',
  canDetach: true,
  async prepare(args: Args, controller: Controller): Promise<Args> {
    const [file = ''] = splitShellWords(args.cmd)
    return {
      ...args,
      program: await withDecryption(controller, args).readFile(controller.find('files', file)),
    }
  },
  canOverlap: true,
  probe: (host, args: Args) => probeGuards(host, args),
  diff(args, state) {
    if (state.skip !== undefined) return undefined
    return { summary: [execution(basename(splitShellWords(args.cmd)[0]!))], provides: ['*'], data: undefined }
  },
  findMissing: (host, args) =>
    missingForCommand(host, args, args.executable === undefined ? '' : joinWords([args.executable])),
  apply(host, args) {
    const words = joinWords(splitShellWords(args.cmd).slice(1))
    const values = {
      chdir: args.chdir ?? '',
      executable: args.executable ?? '',
      interpreter: joinWords(interpreterOf(args.program!)),
      program: args.program!,
      words,
      mask: isAnsibleTask(args) ? '' : '022',
    }
    const stdin =
      args.stdin === undefined ? {} : { stdin: reveal(args.stdin) + (args.stdin_add_newline ? '\n' : '') }
    return runCommand(host, args, args.cmd, script(values, stdin))
  },
  result: (args, state) => ({
    ...guardResult(args.cmd, state),
    ...(state.skip === undefined ? {} : { skipped: true }),
  }),
})
