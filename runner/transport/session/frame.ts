import { latin1, quoteLatin1 } from '../quote.js'
import type { Script } from '../transport.js'
import { type HostLock, lockGuard, renderLock } from './host-lock.js'
import { leftoverFunctions, sweep } from './leftovers.js'
import { assignments } from './script.js'
import { splitBody } from './shared-functions.js'

/** First byte of every marker: rare in output, so that live output is hardly ever held back. */
export const markerByte = '\u0001'

/**
 * What a kept shell is told first: its nonce (never in argv, where other users of the host could read it), a locale
 * whose messages scripts can parse, the sbin folders that sshd's default PATH lacks, and the words that mark where a
 * script begins and ends. The begin marker carries the subshell's pid, which is what a timeout kills. `tsplay_say`
 * tries again because a program of the script may have left the shared pipe non-blocking and full.
 *
 * `tsplay_define N BODY` makes a function of a body, so that the shell parses it once. What it cannot parse is left to
 * `eval` in the script's subshell: the message goes to that script, and the kept shell stays.
 */
export const preludeBody = `tsplay_say() {
  for tsplay_try in 1 2 3 4 5; do
    # shellcheck disable=SC2059
    printf "$@" && return
    sleep "$tsplay_try"
  done
  exit 1
}
tsplay_begin() {
  for tsplay_pid in /proc/self/task/*; do :; done
  tsplay_pid=\${tsplay_pid##*/}
  [ "$tsplay_pid" != '*' ] || tsplay_pid=0
  tsplay_say '\\001%s:%s:b:%s\\n' "$tsplay_nonce" "$1" "$tsplay_pid"
  unset tsplay_nonce tsplay_pid tsplay_try
}
tsplay_define() {
  command eval "tsplay_body$1() {
:
$2
}" 2>/dev/null || eval 'tsplay_text'"$1"'=$2
tsplay_body'"$1"'() { eval "$tsplay_text'"$1"'"; }'
}
tsplay_end() {
  tsplay_say '\\001%s:%s:e:%s\\n' "$tsplay_nonce" "$1" "$2"
  tsplay_say '\\001%s:%s:e:%s\\n' "$tsplay_nonce" "$1" "$2" >&2
}
${leftoverFunctions}trap 'exit 141' PIPE
trap 'exit 129' HUP
LC_ALL=C
for tsplay_dir in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin; do
  case ":$PATH:" in
    *":$tsplay_dir:"*) ;;
    *) PATH="$PATH:$tsplay_dir" ;;
  esac
done
export LC_ALL PATH
# Where the user may not see the directory that the connection began in, programs would fail.
if [ ! -r . ] || [ ! -x . ]; then cd 2>/dev/null || cd /; fi
tsplay_say '\\001%s:0:b:%s\\n' "$tsplay_nonce" "$$"
tsplay_say '\\001%s:0:b:%s\\n' "$tsplay_nonce" "$$" >&2
`

/** The prelude with the session's nonce (32 hexadecimal digits). `sweeps`: what earlier runs have left is removed. */
export function renderPrelude(nonce: string, sweeps = false): Buffer {
  return Buffer.from(`tsplay_nonce=${nonce}\n${preludeBody}${sweeps ? sweep : ''}`)
}

/** Remembers which bodies a shell already holds. One per session. */
export interface BodyCache {
  readonly names: Map<string, string>
  /** The definitions of the shared functions that it has. */
  readonly functions: Set<string>
  /** The shell was told to take the run's lock. */
  lockTaken?: boolean
}

/** Bodies are constant texts, so there are few; the bound is against a caller that breaks that rule. */
const maxBodies = 1000

/**
 * One script as the kept shell reads it. The body is sent once, and runs as a function in a subshell: so `exit`, `cd` or
 * `set -e` in it cannot touch the kept shell. The shell parses the whole compound command before it runs any of it, so a
 * frame that was cut short never runs.
 * @throws QuoteError on NUL in a variable or the body
 */
export function renderFrame(script: Script, sequence: number, bodies: BodyCache, lock?: HostLock): Buffer {
  // Before a body is taken as known: it throws.
  const assigned = assignments(script)
  let frame = ''
  let name = bodies.names.get(script.body)
  if (name === undefined) {
    const cached = bodies.names.size < maxBodies
    const number = cached ? `${bodies.names.size}` : ''
    name = `tsplay_body${number}`
    frame += renderDefinitions(script.body, number, bodies.functions)
    if (cached) bodies.names.set(script.body, name)
  }
  const locks = lock !== undefined && script.exclusive === true
  if (locks && !bodies.lockTaken) {
    bodies.lockTaken = true
    frame += renderLock(lock)
  }
  const hasInput = script.stdin !== undefined && script.stdin.length > 0
  if (hasInput) frame += `printf ${printfFormat(latin1(script.stdin))} 2>/dev/null | `
  frame += `(\ntsplay_begin ${sequence}\n${locks ? lockGuard : ''}${assigned}${name}\n) 9>&-`
  if (!hasInput) frame += ' </dev/null'
  return Buffer.from(`${frame}\ntsplay_end ${sequence} $?\n`, 'latin1')
}

/** Defines a body, and those of its shared functions that the shell lacks. */
function renderDefinitions(body: string, number: string, defined: Set<string>): string {
  const { functions, rest } = splitBody(body)
  // Before a function is taken as defined: it throws.
  const own = `tsplay_define '${number}' ${quoteLatin1(rest)}\n`
  const missing = functions.filter((text) => !defined.has(text))
  for (const text of missing) defined.add(text)
  return latin1(missing.join('')) + own
}

/** Bytes as one quoted word that printf, as its format, prints back: the only way to a NUL that every sh has built in. */
function printfFormat(bytes: string): string {
  const text = bytes
    .replaceAll('\\', '\\\\')
    .replaceAll('%', '%%')
    .replaceAll('\0', '\\000')
    .replaceAll("'", "'\\''")
    .replace(/^-/, '\\055')
  return `'${text}'`
}
