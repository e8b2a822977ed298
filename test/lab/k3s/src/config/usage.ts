import { Fatal } from '../core/log.js'
import type { Flag } from './flags.js'

/** A command, with its help text and flags. */
export interface Command {
  /** For example `server` or `etcd-snapshot save`. */
  name: string
  usage: string
  flags: readonly Flag[]
}

const placeholder = (flag: Flag): string => (flag.kind === 'bool' ? '' : ' value')

/** Renders the help of a command in the format of k3s's CLI library. */
export function helpOf({ name, usage, flags }: Command): string {
  const flagColumn = flags.map((flag) =>
    [flag.name, ...(flag.alias === undefined ? [] : [flag.alias])]
      .map((form) => (form.length === 1 ? '-' : '--') + form + placeholder(flag))
      .join(', '),
  )
  const options = flags.map(({ env }, i) => `   ${flagColumn[i]}${env === undefined ? '' : ` [$${env}]`}\n`)
  return `NAME:
   k3s ${name} - ${usage}

USAGE:
   k3s ${name} [command options]

OPTIONS:
${options.join('')}   --help, -h
`
}

/** An invalid command line. k3s prints the reason and the help to stdout, then exits with a fatal log line. */
export class UsageError extends Fatal {
  constructor(
    message: string,
    readonly help: string,
  ) {
    super(message)
  }
}
