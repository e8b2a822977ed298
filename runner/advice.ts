/** The options of a command, by the names of their variables. */
export type CommandOptions = Readonly<Record<string, string | number | boolean>>

/** A command that a message advises. */
export interface Command {
  /** A shipped playbook, without `.yaml`. Default: the command of this run. */
  readonly command?: string | undefined
  readonly options?: CommandOptions | undefined
  /** Options that every run takes, as words. */
  readonly flags?: readonly string[] | undefined
  /** The value of `--limit`. null removes that of this run. */
  readonly limit?: string | null | undefined
}

/** Writes commands in the form that the user has typed. */
export interface Spelling {
  /** Returns a line to copy. */
  line(command: Command): string
  /** Returns a command for use in a sentence. */
  mention(command: Command): string
  /** Returns options of a command, by default of this run's. */
  options(options: CommandOptions, command?: string): string
}

export const extraVarWords = (options: CommandOptions = {}): string[] =>
  Object.entries(options).flatMap(([name, value]) => [
    '-e',
    /[\s'"\\]/.test(String(value)) ? JSON.stringify({ [name]: value }) : `${name}=${value}`,
  ])

const asPlaybook = ({ command, options, flags = [], limit }: Command): string =>
  [
    command ? `${command}.yaml` : 'the same playbook',
    ...extraVarWords(options),
    ...flags,
    ...(limit ? ['--limit', limit] : []),
  ].join(' ')

/** The spelling without a command line, as in the TypeScript API. */
export const playbookSpelling: Spelling = {
  line: asPlaybook,
  mention: asPlaybook,
  options: (options) => extraVarWords(options).join(' '),
}

/** A process has one command line. The pure functions of roles write messages too, so no argument can carry it. */
let spelling = playbookSpelling

export function useSpelling(next: Spelling): void {
  spelling = next
}

export const commandLine = (command: Command): string => spelling.line(command)

/** Names a command in a sentence: `tsplay remove-node a -i prod.yaml`, or `remove-node.yaml -e node=a`. */
export const commandText = (command: string, options?: CommandOptions, limit?: string | null): string =>
  spelling.mention({ command, options, limit })

/** Names an option in a sentence: `--discard-data`, or `-e discard_data=true`. The default command is that of this run. */
export const optionText = (name: string, value: CommandOptions[string] = true, command?: string): string =>
  spelling.options({ [name]: value }, command)
