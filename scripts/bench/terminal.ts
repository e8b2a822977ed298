import { stripVTControlCharacters } from 'node:util'

const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`

/** Returns a command that runs `command` in a terminal of 110 columns and 50 rows, with util-linux's `script`. */
export function inTerminal(command: readonly string[]): string[] {
  const line = `stty cols 110 rows 50 && exec ${command.map(quote).join(' ')}`
  // Programs don't draw if CI is set, and `script` runs the line with $SHELL.
  const env = ['env', '-u', 'CI', '-u', 'NO_COLOR', 'SHELL=/bin/sh', 'TERM=xterm-256color']
  return [...env, 'script', '--quiet', '--return', '--command', line, '/dev/null']
}

/** Removes colours, cursor movements and carriage returns from the output of a terminal. */
export const plainText = (output: string): string => stripVTControlCharacters(output).replace(/\r+\n?/g, '\n')
