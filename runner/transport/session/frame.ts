import { latin1, quoteLatin1 } from '../quote.js'
import type { Script } from '../transport.js'
import { type HostLock, lockGuard, renderLock } from './host-lock.js'
import { leftoverFunctions, staleFileCleanup } from './leftovers.js'
import { assignments } from './script.js'
import { splitBody } from './shared-functions.js'

/** The first byte of every marker. It is rare in real output, so streaming output is seldom delayed. */
export const markerByte = '\u0001'

/** Sets a locale whose messages scripts can parse, and adds the sbin directories that sshd's default PATH lacks. */
export const shellSettings = `LC_ALL=C
for tsplay_dir in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin; do
  case ":$PATH:" in
    *":$tsplay_dir:"*) ;;
    *) PATH="$PATH:$tsplay_dir" ;;
  esac
done
export LC_ALL PATH
# Leave the initial working directory if this user cannot access it, because programs would fail there.
if [ ! -r . ] || [ ! -x . ]; then cd 2>/dev/null || cd /; fi
`

/**
 * The first input of a persistent shell. It defines the functions that print each script's begin and end markers. The begin marker
 * contains the subshell's pid, which is killed on timeout. `tsplay_say` retries because a script may have left the shared
 * pipe non-blocking and full.
 *
 * `tsplay_define N BODY` turns a script body into a function, so that the shell parses it only once. A body with a syntax
 * error is deferred to `eval` in the script's subshell, so that the script gets the error and the shell survives.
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
${shellSettings}tsplay_say '\\001%s:0:b:%s\\n' "$tsplay_nonce" "$$"
tsplay_say '\\001%s:0:b:%s\\n' "$tsplay_nonce" "$$" >&2
`

/**
 * Renders the prelude. The nonce (32 hex digits) is sent on stdin, because other users of the host could read it in argv.
 * With `removeStaleUploads`, the shell also removes files left by earlier runs.
 */
export function renderPrelude(nonce: string, removeStaleUploads = false): Buffer {
  return Buffer.from(`tsplay_nonce=${nonce}\n${preludeBody}${removeStaleUploads ? staleFileCleanup : ''}`)
}

/** Tracks the script bodies that a shell has already received. There is one per session. */
export interface BodyCache {
  readonly names: Map<string, string>
  /** The shared function definitions that were already sent. */
  readonly functions: Set<string>
  /** Whether the code that acquires the run's lock was already sent. */
  lockCodeSent?: boolean
}

/** Bodies are constants, so there are few. This limit guards against a caller that builds them dynamically. */
const maxBodies = 1000

/**
 * Renders one script as input for the persistent shell. The body is sent once and runs as a function in a subshell, so
 * `exit`, `cd` and `set -e` cannot affect the shell. The shell parses the whole compound command before running it, so a
 * truncated frame never runs.
 * @throws QuoteError on NUL in a variable or the body
 */
export function renderFrame(script: Script, sequence: number, bodies: BodyCache, lock?: HostLock): Buffer {
  // This may throw, so do it before recording the body as sent.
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
  if (locks && !bodies.lockCodeSent) {
    bodies.lockCodeSent = true
    frame += renderLock(lock)
  }
  const hasInput = script.stdin !== undefined && script.stdin.length > 0
  if (hasInput) frame += `printf ${printfFormat(latin1(script.stdin))} 2>/dev/null | `
  frame += `(\ntsplay_begin ${sequence}\n${locks ? lockGuard : ''}${assigned}${name}\n) 9>&-`
  if (!hasInput) frame += ' </dev/null'
  return Buffer.from(`${frame}\ntsplay_end ${sequence} $?\n`, 'latin1')
}

/** Renders the definition of a body, and of the shared functions in it that the shell does not have yet. */
function renderDefinitions(body: string, number: string, defined: Set<string>): string {
  const { functions, rest } = splitBody(body)
  // This may throw, so do it before recording the functions as defined.
  const bodyDefinition = `tsplay_define '${number}' ${quoteLatin1(rest)}\n`
  const missing = functions.filter((text) => !defined.has(text))
  for (const text of missing) defined.add(text)
  return latin1(missing.join('')) + bodyDefinition
}

/** Encodes bytes as a quoted printf format. printf is the only builtin that can output NUL in every sh. */
function printfFormat(bytes: string): string {
  const text = bytes
    .replaceAll('\\', '\\\\')
    .replaceAll('%', '%%')
    .replaceAll('\0', '\\000')
    .replaceAll("'", "'\\''")
    .replace(/^-/, '\\055')
  return `'${text}'`
}
