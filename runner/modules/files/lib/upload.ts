import { hash, randomBytes } from 'node:crypto'
import type { Readable } from 'node:stream'
import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import { type ApplyHost, ModuleFailure } from '../../kit/module.js'
import { shellScript } from '../../kit/script.js'

const removeTemp = shellScript('remove-temp', 'apply', ['temp'], `rm -f -- "$temp"`)

/** The ID of this run, which is part of every upload's file name. */
const runId = randomBytes(4).toString('hex')

/**
 * Streams bytes into a temporary file in `directory`, for a script to pick up. The file name encodes the target path and the run,
 * so that `fs_parts` can find uploads left by interrupted runs.
 * @returns the path of the temporary file
 * @throws ModuleFailure or HostError, after removing the partial file if the host is still reachable
 */
export async function uploadInto(
  host: ApplyHost,
  directory: string,
  content: Readable,
  target = directory,
): Promise<string> {
  const temp = uploadPath(directory, target)
  host.waitsFor?.(`the copy of ${target}`)
  try {
    await host.upload(content, temp)
  } catch (error) {
    await removeUpload(host, temp)
    throw error instanceof Error ? error : new ModuleFailure(String(error))
  }
  return temp
}

/** Returns a unique temporary path for an upload into `directory`. */
export function uploadPath(directory: string, target: string): string {
  const path = hash('sha256', target).slice(0, 12)
  return `${directory === '/' ? '' : directory}/.tsplay.${path}-${runId}-${randomBytes(5).toString('hex')}`
}

/** Removes an upload, even after a timeout or an interrupt. Cleanup errors do not mask the original failure. */
export async function removeUpload(host: ApplyHost, temp: string): Promise<void> {
  await host.cleanUp(removeTemp({ temp }))
}

/**
 * `fs_parts UPLOAD` removes other runs' uploads for the same target path, unless a process has them open. This is safe because
 * only one run at a time changes a host.
 */
export const removeStaleUploads = sharedFunctions(`fs_parts() {
  case \${1##*/} in .tsplay.????????????-????????-??????????) ;; *) return 0 ;; esac
  fs_run=\${1%-*}
  for fs_part in "\${fs_run%-*}"-*; do
    case $fs_part in "$fs_run"-* | *'*') continue ;; esac
    # shellcheck disable=SC2010 # ls is needed to print the symlink targets in /proc
    ls -l /proc/[0-9]*/fd 2>/dev/null | grep -qF -- "$fs_part" || rm -f -- "$fs_part"
  done
}
`)
