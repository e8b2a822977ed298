import type { ProbeHost } from 'tsplay'
import { joinWords, mustRun, shellScript } from 'tsplay/kit'
import { parentFunction } from './copy/shell.js'

/* For a PV of the type `hostPath`, the kubelet creates a missing directory, and starts the pod on it. A file at the path makes it wait. */

const text = 'tsplay keeps pods from starting here, because this volume is missing.'

const holdScript = shellScript(
  'volume-hold',
  'apply',
  ['paths'],
  `${parentFunction}eval "set -- $paths"
for path; do
  [ -e "$path" ] || [ -L "$path" ] || { make_parent "$path" && echo '${text}' >"$path"; } || exit
done
sync -- "$@" 2>/dev/null || sync`,
)

const releaseScript = shellScript(
  'volume-release',
  'apply',
  ['paths'],
  `eval "set -- $paths"
for path; do
  if [ -f "$path" ] && grep -qxF '${text}' "$path"; then rm -- "$path" || exit; fi
done`,
)

/** Keeps pods from starting on those of the directories that are missing. @throws ModuleFailure */
export const holdPaths = (host: ProbeHost, paths: readonly string[]) =>
  mustRun(host, holdScript({ paths: joinWords(paths) }), 'reserve the paths of missing volumes')

export const releasePaths = (host: ProbeHost, paths: readonly string[]) =>
  mustRun(host, releaseScript({ paths: joinWords(paths) }), 'release the paths of volumes')
