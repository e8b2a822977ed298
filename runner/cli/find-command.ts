import { didYouMean, InputError, usage } from '../errors.js'
import { isVaulted } from '../secrets/vault/envelope.js'
import { diskFiles } from '../syntax/files.js'
import { parseYaml } from '../syntax/yaml.js'
import { firstOperand } from './arguments.js'
import { commandTable } from './command-table.js'
import { adhocTable, isAdhoc } from './commands/adhoc.js'
import {
  type PlaybookCommand,
  playbookCommand,
  playbookCommands,
  reviewOptions,
} from './playbook-commands.js'
import { playbookPath } from './playbook-docs.js'

/** Whether a file can be a playbook, unlike a kubeconfig or a saved plan that has the name of a command. */
function hasPlays(path: string): boolean {
  try {
    const file = diskFiles().read(path)
    return (
      file !== undefined && (isVaulted(file.text) || parseYaml(file, () => undefined)?.kind === 'sequence')
    )
  } catch (error) {
    if (error instanceof InputError) return false
    throw error
  }
}

/**
 * Returns the command that the first operand names, and the other words. A playbook of exactly that name, and the host
 * pattern of an ad hoc task, take precedence, except over a leading `apply`.
 * @throws InputError if the operand is one word, and neither a command nor a file
 */
export function findPlaybookCommand(
  argv: readonly string[],
  cwd: string,
): { command: PlaybookCommand; rest: readonly string[] } | undefined {
  const { plan, out, markdown } = reviewOptions
  const found = firstOperand(argv, adhocTable, { plan, out, markdown })
  if (!found || !/^[a-z][a-z-]*$/.test(found.operand)) return undefined
  const { operand: name, rest } = found
  const path = playbookPath(name, cwd)
  if (argv[0] !== 'apply' && (isAdhoc(argv) || (path !== undefined && hasPlays(path)))) return undefined
  const command = playbookCommand(name)
  if (command) return { command, rest }
  if (path !== undefined || rest.some((word) => /^(?:-[ma]|--module-name|--args)/.test(word)))
    return undefined
  const hint = suggestionFor(name, cwd)
  if (!hint && rest.some((word) => ['--help', '-h', '--version'].includes(word))) return undefined
  throw usage(`no command or playbook '${name}'`, hint ?? 'tsplay --help lists the commands')
}

function suggestionFor(name: string, cwd: string): string | undefined {
  if (Object.hasOwn(commandTable, name)) return `'${name}' must be the first word`
  const names = [...playbookCommands().map(([each]) => each), ...Object.keys(commandTable)]
  const guess =
    [`${name}.yaml`, `${name}.yml`].find((file) => playbookPath(file, cwd)) ??
    names.find((each) => each.startsWith(name)) ??
    didYouMean(name, names)
  return guess && `did you mean tsplay ${guess}?`
}
