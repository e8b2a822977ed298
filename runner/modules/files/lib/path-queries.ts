import { type BatchedQuery, buildBatchScript, loadQuery, splitBatchOutput } from '../../kit/batched-query.js'
import { shellScript } from '../../kit/script.js'
import { expandHome, findPath, printState } from './fragments.js'

/** A shell program that inspects one path. Its two parts run after the shared functions of fragments.ts. */
export interface PathProbe {
  readonly vars: readonly string[]
  /** Sets `$path` using only `vars`, and `$hash`, which is `no` if the SHA-256 is not needed. Must print nothing. */
  readonly place: string
  /** Prints the result. Its first call of fs_state must be for `$path`. */
  readonly printResult: string
}

/**
 * Batches many path queries into one script. It runs `stat` and `sha256sum` once for all existing paths, then prints each result
 * as an individual query would. Symlinks and large files are rare and are handled one at a time.
 */
export function batchedPathProbe(name: string, { vars, place, printResult }: PathProbe): BatchedQuery {
  const script = shellScript(
    name,
    'probe',
    ['count', 'mark'],
    `${expandHome}${findPath}${printState}${loadQuery(vars)}hash=no
newline='
'
pick() {
  load "$1"
${place}
}
set --
i=0
while [ "$i" -lt "$count" ]; do
  i=$((i + 1))
  pick "$i"
  asked=nothing
  if [ -e "$path" ] && [ ! -L "$path" ]; then
    asked=state
    set -- "$@" "$path"
  fi
  eval "asked_$i=$asked"
done
states=''
if [ "$#" -gt 0 ]; then states=$(stat -c "$fs_format" -- "$@") || exit 1; fi
set --
i=0
while [ "$i" -lt "$count" ]; do
  i=$((i + 1))
  pick "$i"
  eval "asked=\\$asked_$i"
  case $asked:$hash:$path in
    nothing:* | state:no:* | *"$newline"*) continue ;;
  esac
  if [ "$fs_large" = yes ] || [ ! -f "$path" ]; then continue; fi
  set -- "$@" "$path"
  eval "asked_$i=both"
done
sums=''
if [ "$#" -gt 0 ]; then sums=$(sha256sum -- "$@") || exit 1; fi
i=0
while [ "$i" -lt "$count" ]; do
  i=$((i + 1))
  pick "$i"
  eval "asked=\\$asked_$i"
  fs_stat=''
  fs_sum=''
  if [ "$asked" != nothing ]; then
    for _ in 1 2 3 4; do
      fs_stat=$fs_stat\${fs_stat:+$newline}\${states%%"$newline"*}
      states=\${states#*"$newline"}
    done
  fi
  if [ "$asked" = both ]; then
    fs_sum=\${sums%%"$newline"*}
    sums=\${sums#*"$newline"}
    fs_sum=\${fs_sum%% *}
    # GNU coreutils prefixes the checksum with a backslash if the file name contains one.
    fs_sum=\${fs_sum#\\\\}
  fi
${printResult}
  printf '\\n%s\\n' "$mark"
done
exit 0`,
  )
  return {
    join(questions) {
      const joined = buildBatchScript(script, questions)
      const answers = (stdout: Buffer) => splitBatchOutput(stdout, joined.mark, questions.length)
      return { script: joined.script, answers }
    },
  }
}
