import { type Completed, name, outputText } from 'tsplay/kit'
import { type Explanation, explainFailure, logPatterns } from './failures.js'

/** The schema of the `unit` argument. */
export const unit = name
  .refine((v) => /^[A-Za-z0-9_@][A-Za-z0-9_.@-]*$/.test(v), 'is not the name of a service')
  .default('k3s')
  .describe('Name of the service: k3s or k3s-agent.')

/**
 * Shell functions for reading the log of `$unit`. Call `find_init` first. `log_mark` prints the current log position.
 * `log_errors` prints the latest errors since `$mark` with the last fatal ones, or the last lines if there are none. `$mark` is a journal cursor,
 * `@EPOCH`, or a byte offset in the OpenRC log.
 */
export const logFunctions = `find_init() {
  PATH=$PATH:/usr/sbin:/sbin
  export PATH
  log=/var/log/$unit.log
  if [ -d /run/systemd/system ]; then init=systemd; else init=openrc; fi
}
log_mark() {
  if [ "$init" = systemd ]; then
    journalctl -n 1 -o cat --no-pager --show-cursor 2>/dev/null | sed -n 's/^-- cursor: //p'
  elif [ -f "$log" ]; then wc -c <"$log"
  else echo 0
  fi
}
log_since() {
  case $init$mark in
    systemd) journalctl -u "$unit" -n 1000 -o cat --no-pager -q ;;
    systemd@*) journalctl -u "$unit" --since "$mark" -o cat --no-pager -q ;;
    systemd*) journalctl -u "$unit" --after-cursor "$mark" -o cat --no-pager -q ;;
    *@* | openrc) tail -n 1000 "$log" ;;
    *) tail -c "+$((mark + 1))" "$log" ;;
  esac 2>/dev/null
}
log_errors() {
  found=$(log_since | grep -E -e "$errors" |
    awk '/${logPatterns.fatal}/ { fatal[++count] = $0; at[count] = NR } { last[NR % 100] = $0 }
      END {
        for (n = count < 5 ? 1 : count - 4; n <= count; n++) if (at[n] <= NR - 100) print fatal[n]
        for (n = NR < 100 ? 1 : NR - 99; n <= NR; n++) print last[n % 100]
      }')
  if [ -n "$found" ]; then printf 'errors\\n%s\\n' "$found"; else printf 'last\\n'; log_since | tail -n 3; fi
}
`

/** The shell variable with the pattern that `log_errors` filters by. */
export const logValues = { errors: logPatterns.errors } as const

/** The result of `log_errors`. */
export interface LogFields extends Explanation {
  /** The last lines, if there are no errors. */
  readonly last: readonly string[]
}

/** Parses the output of `log_errors`. */
export function readLog(text: string): LogFields {
  const [kind, ...lines] = text.split('\n').filter((line) => line.trim() !== '')
  const isError = kind === 'errors'
  return { ...explainFailure(isError ? lines : []), last: isError ? [] : lines }
}

export const logOf = (completed: Completed): Readonly<LogFields> => ({
  ...readLog(outputText(completed.stdout)),
})

/** Formats the diagnosis as lines for display. */
export const logText = (unit: string, { cause, errors, last }: LogFields): string[] => [
  ...(cause === null ? [] : [`likely: ${cause}`]),
  ...(errors.length > 0 ? [`last errors of ${unit}:`, ...errors] : []),
  ...(last.length > 0 ? [`last lines of ${unit}:`, ...last] : []),
]
