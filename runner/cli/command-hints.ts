import type { CommandForm } from '../app/spelling.js'
import { commandWords } from './command-line.js'

/** Describes a typed command, for advice. `tsplay apply` is the command for what cluster.yaml does. */
export const commandForm = (name: string, inventories: readonly string[] = []): CommandForm => ({
  name,
  inventories,
  words: (command, options) =>
    commandWords(command === 'cluster' && name !== command ? 'apply' : command, options),
})
