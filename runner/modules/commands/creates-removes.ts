import { execution, type Phrase } from '../../changes.js'
import type { Script } from '../../transport/transport.js'
import { expandPath } from '../files/lib/fragments.js'
import {
  type ApplyHost,
  ModuleFailure,
  type ProbeHost,
  type Resource,
  type ResultFields,
} from '../kit/module.js'
import { outputFields, outputText, timing } from '../kit/outcome.js'
import { bool, path, secretText, text } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'

/** The arguments that `command`, `shell` and `script` share. */
export const guardArgs = {
  chdir: path.optional().describe('Change to this directory first.'),
  creates: text.optional().describe('Skip the task if this path or glob pattern exists.'),
  removes: text.optional().describe('Skip the task if this path or glob pattern does not exist.'),
  stdin: secretText.optional().describe('Standard input of the command.'),
  stdin_add_newline: bool.default(true).describe('Add a newline to the end of `stdin`.'),
}

export const stripArg = bool
  .default(true)
  .describe('Remove the line breaks at the end of `stdout` and `stderr`.')

/** Defines the shell function `enter_chdir`, which changes to `$chdir` if it is set. */
export const enterChdir = `${expandPath}enter_chdir() {
  [ -n "$chdir" ] || return 0
  fs_expand "$chdir"
  CDPATH='' cd -P -- "$fs_path" || return 1
}
`

/**
 * Shell code that selects UTF-8 and English messages for programs, as in Ansible. Module scripts run with LC_ALL=C. If the
 * task's `environment` sets a different LC_ALL, that value is kept.
 */
export const textLocale = `if [ "\${LC_ALL-}" = C ] && { [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ]; }; then
  unset LC_ALL
  LANG=C
  LC_CTYPE=C.UTF-8
  export LANG LC_CTYPE
fi
`

interface GuardArgs {
  readonly chdir?: string | undefined
  readonly creates?: string | undefined
  readonly removes?: string | undefined
  readonly strip_empty_ends?: boolean
}

/** The reason to skip the command, if `creates` or `removes` applies. */
export interface GuardState {
  readonly skip?: string
}

// An inaccessible path is an error, not a missing file: the parent directory of a plain path must be searchable.
const guardScript = shellScript(
  'creates-removes',
  'probe',
  ['chdir', 'creates', 'removes', 'dangling'],
  `${enterChdir}enter_chdir || exit 1
fs_expand "$creates"
creates=$fs_path
fs_expand "$removes"
removes=$fs_path
there() {
  IFS=''
  # shellcheck disable=SC2086 # glob expansion is intended
  for there_path in $1; do
    if [ -e "$there_path" ] || { [ "$dangling" = yes ] && [ -L "$there_path" ]; }; then return 0; fi
  done
  unset IFS
  there_dir=$1
  while case $there_dir in */*) true ;; *) false ;; esac; do
    there_dir=\${there_dir%/*}
    if [ -d "\${there_dir:-/}" ]; then
      case $1 in
        *[*?[]*) [ -x "\${there_dir:-/}" ] && [ -r "\${there_dir:-/}" ] && return 1 ;;
        *) [ -x "\${there_dir:-/}" ] && return 1 ;;
      esac
      printf '%s\\n' "permission denied: \${there_dir:-/}" >&2
      exit 1
    fi
  done
  return 1
}
if [ -n "$creates" ] && there "$creates"; then echo creates; fi
if [ -n "$removes" ] && ! there "$removes"; then echo removes; fi`,
)

const missingScript = shellScript(
  'missing-program',
  'probe',
  ['chdir', 'program'],
  `${enterChdir}fs_expand "$chdir"
if [ -n "$chdir" ] && [ ! -d "$fs_path" ]; then
  printf 'file:%s\\n' "$fs_path"
  exit
fi
enter_chdir || exit 1
eval "set -- $program"
case \${1-} in
  '') ;;
  /*) [ -e "$1" ] || printf 'file:%s\\n' "$1" ;;
  */*) [ -e "$1" ] || printf 'file:%s\\n' "$PWD/\${1#./}" ;;
  *)
    IFS=:
    # Search PATH directly and ignore shell builtins, because exec can only run a program.
    for missing_dir in $PATH; do
      if [ -f "\${missing_dir:-.}/$1" ] && [ -x "\${missing_dir:-.}/$1" ]; then exit 0; fi
    done
    printf 'command:%s\\n' "$1"
    ;;
esac`,
)

/**
 * Returns the directory or program that a command needs but the host lacks.
 * @param program a single shell-quoted word, or '' to check only the directory
 */
export async function missingForCommand(
  host: ProbeHost,
  { chdir = '' }: GuardArgs,
  program: string,
): Promise<Resource[]> {
  if (chdir === '' && program === '') return []
  const printed = outputText((await host.query(missingScript({ chdir, program }))).stdout)
  return printed === '' ? [] : [printed]
}

/**
 * Evaluates `creates` and `removes`. Does not contact the host if neither is set.
 * @param countsDangling whether a link to nothing exists
 */
export async function probeGuards(
  host: ProbeHost,
  args: GuardArgs,
  countsDangling = true,
): Promise<GuardState> {
  const { chdir = '', creates = '', removes = '' } = args
  if (creates === '' && removes === '') return {}
  const { stdout } = await host.query(
    guardScript({ chdir, creates, removes, dangling: yesNo(countsDangling) }),
  )
  const printed = stdout.toString().trim().split('\n')
  if (printed.includes('creates')) return { skip: `${creates} exists` }
  if (printed.includes('removes')) return { skip: `${removes} does not exist` }
  return {}
}

/**
 * Returns a summary that names only the program, because arguments may contain passwords and summaries go into every log.
 * The result contains the full command line (Ansible also shows it with -v).
 */
export function displayProgram(words: readonly string[]): Phrase {
  const [program = '', ...others] = words
  if (!/^[\w./+-]+$/.test(program)) return execution('a command')
  return others.length === 0 ? execution(program) : execution(`${program} …`)
}

/** Returns the result of a command that was not run. */
export function guardResult(cmd: unknown, state: GuardState): ResultFields {
  const skipFields = state.skip === undefined ? {} : { msg: `not run: ${state.skip}` }
  return { cmd, rc: 0, stdout: '', stderr: '', stdout_lines: [], stderr_lines: [], ...skipFields }
}

/** Implements `ansibleFields` for `command` and `shell`. `stdout` says why they were not run, and a form feed ends a line. */
export function ansibleOutput({ msg, stdout: printed }: ResultFields): ResultFields {
  if (typeof printed !== 'string') return {}
  const stdout = String(msg).startsWith('not run: ')
    ? String(msg).replace('not run: ', 'skipped, since ')
    : printed
  const lines = stdout.split(/\r\n|[\n\r\v\f\x85\u2028\u2029]/)
  return { stdout, stdout_lines: lines.at(-1) === '' ? lines.slice(0, -1) : lines }
}

/**
 * Runs the user's command and returns its result fields.
 * @throws ModuleFailure on a non-zero exit code, with all fields and `changed`, because the command may have had an effect
 */
export async function runCommand(
  host: ApplyHost,
  args: GuardArgs,
  cmd: unknown,
  script: Script,
): Promise<ResultFields> {
  const start = Date.now()
  const completed = await host.run(script)
  const fields = { cmd, ...outputFields(completed, args.strip_empty_ends), ...timing(start, Date.now()) }
  if (completed.code === 0) return { ...fields, msg: '' }
  const where = args.chdir === undefined ? {} : { chdir: args.chdir }
  const msg = 'non-zero return code'
  throw new ModuleFailure(msg, { ...fields, ...where, msg, changed: true })
}
