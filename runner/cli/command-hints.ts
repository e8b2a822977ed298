import { joinWords } from '../modules/kit/shell-words.js'
import { shippedNames } from './playbook-docs.js'

export const shellWord = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : joinWords([word]))

/** Matches a command line up to its playbook, a playbook that is no part of a path or an option, or `run tsplay COMMAND`. */
const mention =
  /(?<line>tsplay(?: -i (?:'[^']*'|\\.|[^\s'\\])+)* )?(?<![^\s(])(?<! -i )(?<file>[a-z-]+)\.yaml(?=[.,;:)]*(?:\s|$))|(?<=\b(?:[Rr]un|with) )tsplay (?<command>[a-z-]+)\b(?!\.yaml|-| -i )/g

/**
 * Returns a function that writes the shipped playbooks in a message as commands: `run status.yaml` becomes
 * `run tsplay status`. Each gets the inventories that the user has named, so that it cannot reach another cluster.
 * @param isOwnFile whether the user has a file of this name, which the message may mean instead
 */
export function commandHints(
  inventories: readonly string[] = [],
  isOwnFile: (name: string) => boolean = () => false,
): (text: string) => string {
  const names = new Set(shippedNames())
  const options = inventories.map((source) => ` -i ${shellWord(source)}`).join('')
  return (text) =>
    text.replace(mention, (written, line?: string, file?: string, command?: string) => {
      const name = file ?? command
      const isPlaybook = names.has(`${name}.yaml`) && (line || command || !isOwnFile(written))
      return isPlaybook ? `tsplay ${name}${options}` : written
    })
}
