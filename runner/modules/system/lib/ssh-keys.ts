/** The variables that `make_key` reads. `key_bits` may be ''. */
export const keyVars = ['key_type', 'key_bits', 'key_comment', 'key_passphrase'] as const

/**
 * `with_passphrase ssh-keygen …` passes `$key_passphrase` on stdin, which ssh-keygen reads if it has no terminal. This keeps the
 * passphrase out of the process list.
 */
const withPassphrase = `with_passphrase() {
  if command -v setsid >/dev/null 2>&1; then set -- setsid "$@"; fi
  printf '%s\\n%s\\n' "$key_passphrase" "$key_passphrase" | "$@"
}
`

/** `make_key FILE` generates an SSH key pair in FILE and FILE.pub. */
export const makeKey = `${withPassphrase}make_key() {
  key_path=$1
  set -- -q -t "$key_type" -C "$key_comment" -f "$key_path"
  [ -z "$key_bits" ] || set -- "$@" -b "$key_bits"
  if [ -z "$key_passphrase" ]; then ssh-keygen "$@" -N '' </dev/null >&2
  else with_passphrase ssh-keygen "$@" >&2
  fi
}
`

/** `read_public FILE` prints the public key of a private key. It fails if `$key_passphrase` is wrong. */
export const readPublic = `${withPassphrase}read_public() { with_passphrase ssh-keygen -y -f "$1" 2>/dev/null; }
`

/** `show_key FILE` prints two lines: the `ssh-keygen -l` fingerprint and the public key. Both are empty if there is no key. */
export const showKey = `show_key() {
  if [ -e "$1.pub" ]; then
    ssh-keygen -l -f "$1.pub" 2>/dev/null || echo
    head -n 1 -- "$1.pub" || exit 1
  else
    echo
    echo
  fi
}
`

/** Splits a line of a `.pub` file into the key and its comment. */
export function readPublicKey(line: string): { readonly key: string; readonly comment: string } {
  const [type = '', body = '', ...comment] = line.trim().split(' ')
  return { key: `${type} ${body}`.trim(), comment: comment.join(' ') }
}
