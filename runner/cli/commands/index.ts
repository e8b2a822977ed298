import { existsSync } from 'node:fs'
import { journalFolder } from '../../app/options/journal-folder.js'
import { didYouMean, usage } from '../../errors.js'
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
const commandsWithHelp: readonly string[] = ['apply', 'adhoc', 'init', 'doc', 'schema', 'completion']

/**
 * Returns the subcommand that a command line starts with, if any.
 * @throws InputError if the first word looks like a misspelled subcommand
 */
function commandOf([name, ...argv]: readonly string[]): CommandName | undefined {
  if (name === undefined || !/^[a-z]+$/.test(name)) return undefined
  if (Object.hasOwn(commandTable, name)) return name as CommandName
  const suggestion = existsSync(name) ? undefined : didYouMean(name, Object.keys(commandTable))
  if (suggestion && !argv.some((word) => /^(-m|-a|--module-name|--args)/.test(word)))
    throw usage(`no command or playbook '${name}'`, `did you mean tsplay ${suggestion}?`)
  return undefined
}

const asksForHelp = (argv: readonly string[]): boolean =>
  argv.some((word) => word === '--help' || word === '-h')

/**
 * Runs the subcommand that a command line starts with.
 * @returns its exit code, or undefined if the command line is a run
 * @throws InputError if the first word looks like a misspelled subcommand
 */
export async function runCommand(words: readonly string[]): Promise<number | undefined> {
  const name = commandOf(words)
  if (name === undefined) return undefined
  const argv = words.slice(1)
  if (asksForHelp(argv) && !commandsWithHelp.includes(name)) {
    process.stdout.write((await import('../help.js')).commandHelp(name))
    return exitCodes.ok
  }
  return commands[name]?.(argv)
}
