import { journalFolder } from '../../app/options/journal-folder.js'
import { exitCodes } from '../../exit-codes.js'
import { wantsColour } from '../colour.js'
import { type CommandName, commandTable } from '../command-table.js'
import { startRun } from '../start-run.js'

type Command = (argv: readonly string[]) => Promise<number> | number

const createContext = () => ({ stdout: process.stdout, stderr: process.stderr, cwd: process.cwd() })
const createPromptContext = async () => ({
  ...createContext(),
  ask: (await import('../../app/prompt.js')).askTerminal,
})

/** The subcommands other than runs. Each one is loaded on demand. */
const commands: Partial<Record<CommandName, Command>> = {
  inventory: async (argv) =>
    (await import('./inventory.js')).inventoryCommand(argv, await createPromptContext()),
  explain: async (argv) => (await import('./explain.js')).explainCommand(argv, await createPromptContext()),
  compat: async (argv) => (await import('./compat.js')).compatCommand(argv, await createPromptContext()),
  journal: async (argv) => {
    const { journalCommand } = await import('./journal.js')
    return journalCommand(argv, { ...createContext(), colour: wantsColour(), journal: journalFolder() ?? '' })
  },
  init: async (argv) =>
    (await import('./init.js')).initCommand(argv, { ...(await createPromptContext()), run: startRun }),
  config: async (argv) => (await import('./config.js')).configCommand(argv, process.env, createContext()),
  vault: async (argv) => (await import('./vault.js')).vaultCommand(argv, await createPromptContext()),
  doc: async (argv) => (await import('./doc.js')).runDoc(argv, (page) => process.stdout.write(page)),
  schema: async (argv) => (await import('./schema.js')).schemaCommand(argv, createContext()),
  completion: async (argv) => (await import('./completion.js')).completionCommand(argv, createContext()),
  man: async () => {
    process.stdout.write((await import('./man.js')).manPage())
    return exitCodes.ok
  },
}

/** The subcommands that handle `--help` themselves. */
const commandsWithHelp: readonly string[] = ['adhoc', 'init', 'doc', 'schema', 'completion']

const asksForHelp = (argv: readonly string[]): boolean =>
  argv.some((word) => word === '--help' || word === '-h')

/**
 * Runs the subcommand that a command line starts with.
 * @returns its exit code, or undefined if the command line is a run
 */
export async function runCommand([word = '', ...argv]: readonly string[]): Promise<number | undefined> {
  if (!Object.hasOwn(commandTable, word)) return undefined
  const name = word as CommandName
  if (asksForHelp(argv) && !commandsWithHelp.includes(name)) {
    process.stdout.write((await import('../help.js')).commandHelp(name))
    return exitCodes.ok
  }
  return commands[name]?.(argv)
}
