import { deletion } from '../../../changes.js'
import type { ApplyHost, Change } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { applyFile } from '../lib/apply.js'
import type { WantedAttributes } from '../lib/attributes.js'
import { expandHome, findPath, printState } from '../lib/fragments.js'
import type { FileChanges } from '../lib/plan.js'
import type { FileProbeResult } from '../lib/probe.js'
import { type Reader, readState } from '../lib/state.js'
import { planText } from './edit.js'

/** A change to a system text file: it is either rewritten whole, or removed if it would be empty. */
export type TextFileChanges = { readonly file: FileChanges } | { readonly remove: string }

/** Defines `fs_text PATH` for probes that read several files. It prints the path's state and a regular file's content. */
export const printText = `${expandHome}${findPath}${printState}fs_text() {
  fs_expand "$1"
  fs_state "$fs_path" yes yes
  [ "$fs_file" != yes ] || cat <"$fs_path" || exit 1
}
`

/** Parses the output of `fs_text` for one path. */
export function readText(reader: Reader, path: string): FileProbeResult {
  const file = readState(reader)
  return { path, file, ...(file.kind === 'file' ? { content: reader.take(file.size) } : {}) }
}

/** @param body the new content, or undefined to remove the file */
export function planTextFile(
  attributes: WantedAttributes,
  probed: FileProbeResult,
  body: string | Buffer | undefined,
): Change<TextFileChanges> | undefined {
  const { path, file, content } = probed
  if (body === undefined) {
    if (file.kind === 'absent') return undefined
    const before = content?.toString('utf8') ?? ''
    return {
      summary: [deletion(path)],
      differences: [{ subject: path, before, after: '' }],
      data: { remove: path },
    }
  }
  const change = planText({ backup: false, ...attributes }, probed, body)
  return change && { ...change, data: { file: change.data } }
}

const removeScript = shellScript('remove-text-file', 'apply', ['path'], `rm -f -- "$path"`)

export async function applyTextFile(host: ApplyHost, work: TextFileChanges): Promise<void> {
  if ('remove' in work) await mustRun(host, removeScript({ path: work.remove }), `remove ${work.remove}`)
  else await applyFile(host, work.file)
}
