import { createHash, randomBytes } from 'node:crypto'
import type { Readable } from 'node:stream'
import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import { type ApplyHost, ModuleFailure } from '../../kit/module.js'
import { shellScript } from '../../kit/script.js'

const removeTemp = shellScript('remove-temp', 'apply', ['temp'], `rm -f -- "$temp"`)

/** This run, in the names of what it uploads. */
const thisRun = randomBytes(4).toString('hex')

/**
 * Streams bytes into a new file of a directory, for a script to take from there. Its name says for which path it is and which
 * run uploads it, so that `fs_parts` finds what interrupted runs have left.
 * @returns its path
 * @throws ModuleFailure or HostError, with no part of it left where the host can still be reached
 */
export async function uploadInto(
  host: ApplyHost,
  directory: string,
  content: Readable,
  target = directory,
): Promise<string> {
  const temp = uploadPath(directory, target)
  try {
    await host.upload(content, temp)
  } catch (error) {
    await removeUpload(host, temp)
    throw error instanceof Error ? error : new ModuleFailure(String(error))
  }
  return temp
}

/** A new name for what is brought into a directory. */
export function uploadPath(directory: string, target: string): string {
  const path = createHash('sha256').update(target).digest('hex').slice(0, 12)
  return `${directory === '/' ? '' : directory}/.tsplay.${path}-${thisRun}-${randomBytes(5).toString('hex')}`
}

/** Also where the task has no time left or was interrupted. What made it fail is the news, not this. */
export async function removeUpload(host: ApplyHost, temp: string): Promise<void> {
  await host.cleanUp(removeTemp({ temp }))
}

/**
 * `fs_parts UPLOAD`: removes what interrupted runs have uploaded for the same path and nobody has open: only one run at a time
 * changes a host.
 */
export const removeParts = sharedFunctions(`fs_parts() {
  case \${1##*/} in .tsplay.????????????-????????-??????????) ;; *) return 0 ;; esac
  fs_run=\${1%-*}
  for fs_part in "\${fs_run%-*}"-*; do
    case $fs_part in "$fs_run"-* | *'*') continue ;; esac
    # shellcheck disable=SC2010 # the links in /proc are wanted, not names of files here
    ls -l /proc/[0-9]*/fd 2>/dev/null | grep -qF -- "$fs_part" || rm -f -- "$fs_part"
  done
}
`)
