import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import type { FileState } from './state.js'

/** The requested SELinux context of a file. `_default` selects the value that the host's policy defines for the path. */
export interface WantedContext {
  readonly seuser?: string | undefined
  readonly serole?: string | undefined
  readonly setype?: string | undefined
  readonly selevel?: string | undefined
}

const partsOf = (wanted: WantedContext) => [wanted.seuser, wanted.serole, wanted.setype, wanted.selevel]

/** Returns whether planning needs the policy's default context. */
export const needsPolicyContext = (wanted: WantedContext): boolean => partsOf(wanted).includes('_default')

/** Splits a context into its four parts. The level may contain colons. */
const split = (context: string | undefined) => {
  const [user, role, type, ...level] = (context ?? '').split(':')
  return [user, role, type, level.join(':')]
}

/**
 * Returns the context parts to set as `user:role:type:level`, with unchanged parts left empty, or '' if nothing changes.
 * As in Ansible, the request is ignored on a host without SELinux.
 */
export function plannedContext(
  wanted: WantedContext,
  state: Pick<FileState, 'kind' | 'context' | 'policy'>,
): { label: string; phrases: string[] } {
  const parts = partsOf(wanted)
  // A new file gets the policy's context by default.
  if (state.kind === 'absent')
    return { label: join(parts.map((part) => (part === '_default' ? '' : part))), phrases: [] }
  if (state.context === undefined) return { label: '', phrases: [] }
  const [current, policy] = [split(state.context), split(state.policy)]
  const targetParts = parts.map((part, at) => (part === '_default' ? policy[at] : part))
  const label = join(targetParts.map((part, at) => (part === current[at] ? '' : part)))
  if (label === '') return { label, phrases: [] }
  const after = current.map((part, at) => targetParts[at] || part).join(':')
  return { label, phrases: [`context ${state.context} → ${after}`] }
}

/** Returns all requested context parts, regardless of the current context. */
export const wholeContext = (wanted: WantedContext): string => join(partsOf(wanted))

const join = (parts: readonly (string | undefined)[]) =>
  parts.some((part) => part) ? parts.map((part) => part ?? '').join(':') : ''

/** Sets fs_selinux to `yes` if the kernel has SELinux. Without it, the functions below do nothing and start no process. */
const findSelinux = `fs_selinux=no
if [ -e /sys/fs/selinux/enforce ]; then
  fs_selinux=yes
  PATH=$PATH:/usr/sbin:/sbin
fi
`

/**
 * `fs_context PATH FOLLOW` prints the context in the format that state.ts parses. With fs_policy `yes`, it also prints the
 * policy's context, using `matchpathcon`, which every SELinux host has.
 */
export const contextFunction = sharedFunctions(`${findSelinux}fs_policy=no
fs_context() {
  [ "$fs_selinux" = yes ] || return 0
  if [ "$2" = yes ]; then printf 'context=%s\\n' "$(stat -L -c %C -- "$1" 2>/dev/null)"
  else printf 'context=%s\\n' "$(stat -c %C -- "$1" 2>/dev/null)"
  fi
  [ "$fs_policy" = yes ] || return 0
  fs_default=$(matchpathcon -n -- "$1") || exit 1
  printf 'policy=%s\\n' "$fs_default"
}
`)

/**
 * - `fs_new FILE PLACE KIND` labels FILE with the policy's context for the path PLACE and the type KIND (file, dir or lnk_file).
 *   It does nothing on file systems that do not support contexts.
 * - `fs_keep FILE PLACE KIND` labels FILE with the context of the existing PLACE, and otherwise falls back to `fs_new`.
 */
export const keepContext = sharedFunctions(`${findSelinux}fs_new() {
  [ "$fs_selinux" = yes ] || return 0
  fs_default=$(matchpathcon -m "$3" -n -- "$2" 2>/dev/null) || return 0
  case $fs_default in *:*) chcon -h -- "$fs_default" "$1" 2>/dev/null || : ;; esac
}
fs_keep() {
  [ "$fs_selinux" = yes ] || return 0
  # A kernel without a policy gives files no context.
  if [ ! -L "$2" ] && stat -c %C -- "$2" 2>/dev/null | grep -q :; then chcon -h --reference="$2" -- "$1"; else fs_new "$1" "$2" "$3"; fi
}
`)

/** `fs_relabel CHCON-ARGS…` applies the context parts in `$label`. */
export const setContext = sharedFunctions(`${findSelinux}fs_relabel() {
  if [ "$fs_selinux" = no ] || [ -z "$label" ]; then return 0; fi
  fs_rest=$label
  for fs_flag in u r t; do
    fs_part=\${fs_rest%%:*}
    fs_rest=\${fs_rest#*:}
    [ -z "$fs_part" ] || set -- "-$fs_flag" "$fs_part" "$@"
  done
  [ -z "$fs_rest" ] || set -- -l "$fs_rest" "$@"
  chcon "$@"
}
`)
