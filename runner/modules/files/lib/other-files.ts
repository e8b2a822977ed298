import type { PathState } from '../path/probe.js'
import type { PathChanges } from './path-apply.js'
import type { FileChanges } from './plan.js'
import { type FileAnswer, parentOf } from './probe.js'
import type { FileState } from './state.js'

/** `Module.filesRead` of modules that look at one file. Where that is a link, another file decides, too. */
export function fileRead({ path, file, source }: FileAnswer | PathState): readonly string[] | undefined {
  return source === undefined && isPlain(file) && file.parent ? [path] : undefined
}

/** `Module.filesWritten` of modules that write one file. */
export function fileWritten(data: FileChanges): readonly string[] | undefined {
  if (data.kind !== 'write') return undefined
  const { path, before, validate, finish } = data.spec
  return isPlain(before) && !validate && !finish ? entriesOf(path, before.parent) : undefined
}

/** The same for a new directory. */
export function directoryWritten(data: PathChanges): readonly string[] | undefined {
  return data.kind === 'directory' ? entriesOf(data.path, data.hasParent) : undefined
}

function isPlain({ kind, target }: FileState): boolean {
  return kind === 'absent' || (kind === 'file' && target === undefined)
}

/** With the directories above it, where these may be new. */
function entriesOf(path: string, hasParent: boolean): readonly string[] {
  return hasParent || path === '/' ? [path] : [path, ...entriesOf(parentOf(path), false)]
}
