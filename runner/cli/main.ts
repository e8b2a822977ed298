import { homedir } from 'node:os'
import { InputError, Interrupted, isSystemError, systemErrorText } from '../errors.js'
import { exitCodes } from '../exit-codes.js'
import { diagnosticText } from '../report/diagnostics.js'
import { readVersion } from '../version.js'
import { runCommand } from './commands/index.js'
import { type RunRequest, startRun } from './start-run.js'

/** Runs a command line and returns the exit code. Errors go to stderr, and only bugs print a stack trace. */
export async function main(argv: readonly string[]): Promise<number> {
  try {
    ensureHome()
    return await command(argv)
  } catch (error) {
    if (error instanceof InputError) {
      process.stderr.write(`${errorText(error)}\n`)
      return error.exitCode
    }
    if (isSystemError(error)) {
      process.stderr.write(`error: ${systemErrorText(error)}\n`)
      return exitCodes.failed
    }
    process.stderr.write(bugText(error))
    return exitCodes.bug
  }
}

/** Sets HOME to `/`, as container runtimes do, if it is unset and the UID has no passwd entry. */
function ensureHome(): void {
  try {
    homedir()
  } catch {
    process.env.HOME = '/'
  }
}

function errorText(error: InputError): string {
  const { columns } = process.stderr
  if (!columns || error instanceof Interrupted) return error.message
  return error.diagnostics.map((each) => diagnosticText(each, columns)).join('\n\n')
}

function bugText(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return `this is a bug in tsplay, please report it:\n${text}\n`
}

/** Dispatches a command line. Imports are dynamic, so each command loads only the code it needs. */
async function command(argv: readonly string[]): Promise<number> {
  if (argv[0] === '--pod') return startPod(argv.slice(1))
  if (await isHelpWord(argv)) {
    const page = (await import('./commands/help.js')).helpRequest(argv)
    if (typeof page !== 'string') return command(page)
    process.stdout.write(page)
    return exitCodes.ok
  }
  const code = await runCommand(argv)
  if (code !== undefined) return code
  const request = await readRun(argv)
  const { options, help } = request
  if (options.version) {
    process.stdout.write(`tsplay ${readVersion()}\n`)
    return exitCodes.ok
  }
  if (options.help || argv.length === 0) {
    process.stdout.write((help ?? (await import('./help.js')).helpPage)())
    return exitCodes.ok
  }
  return startRun(request, argv)
}

const isHelpWord = async (argv: readonly string[]): Promise<boolean> =>
  (argv[0] === 'help' || argv[0] === 'version') &&
  !(await import('./find-command.js')).hasOtherMeaning(argv[0], argv, process.cwd())

async function startPod(argv: readonly string[]): Promise<number> {
  const { listenForInterrupts } = await import('./interrupts.js')
  // Omit `kill`, so that running tasks can use the pod's whole grace period.
  const { kill: _kill, ...interrupts } = listenForInterrupts(() => undefined)
  return (await import('../app/shard-job/pod.js')).runPod(argv, interrupts)
}

async function readRun(argv: readonly string[]): Promise<RunRequest> {
  if (argv[0] === 'unlock')
    return (await import('./commands/unlock.js')).unlockRun(argv.slice(1), process.cwd())
  if (argv[0] === 'adhoc') return (await import('./commands/adhoc.js')).adhocRun(argv.slice(1), process.cwd())
  const found = (await import('./find-command.js')).findPlaybookCommand(argv, process.cwd())
  if (found)
    return (await import('./commands/playbook.js')).playbookRun(found.command, found.rest, process.cwd())
  // Like `ansible`, accept an ad hoc task without a subcommand. `-m` or `-a` identifies it.
  if (argv.some((word) => /^(?:-[A-Za-z]*[ma]|--module-name|--args)/.test(word))) {
    const { adhocRun, isAdhoc } = await import('./commands/adhoc.js')
    if (isAdhoc(argv)) return adhocRun(argv, process.cwd())
  }
  const { readAnsibleSettings } = await import('../app/options/ansible-settings.js')
  const { parseOptions } = await import('./parse-options.js')
  const options = parseOptions(argv, readAnsibleSettings(process.env, process.cwd()))
  if (!options.help || options.playbooks.length === 0)
    return { options: (await import('./brief-playbook.js')).withBriefOutput(options, process.cwd()) }
  const { playbookHelp } = await import('./help.js')
  return { options, help: () => playbookHelp(options.playbooks, process.cwd()) }
}
