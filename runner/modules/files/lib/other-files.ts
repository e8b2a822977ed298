import type { PathState } from '../path/probe.js'
import type { PathChanges } from './path-apply.js'
import type { FileChanges } from './plan.js'
import { type FileProbeResult, parentOf } from './probe.js'
import type { FileState } from './state.js'

/** Implements `Module.filesRead` for single-file modules. Returns undefined if other paths matter too, as for a symlink. */
export function pathsRead({
  path,
  file,
  source,
}: FileProbeResult | PathState): readonly string[] | undefined {
  return source === undefined && isPlain(file) && file.parent ? [path] : undefined
}

/** Implements `Module.filesWritten` for modules that write one file. */
export function filePathsWritten(data: FileChanges): readonly string[] | undefined {
  if (data.kind !== 'write') return undefined
  const { path, before, validate, finish } = data.spec
  return isPlain(before) && !validate && !finish ? entriesOf(path, before.parent) : undefined
}

/** Implements `Module.filesWritten` for the creation of a directory. */
export function directoryPathsWritten(data: PathChanges): readonly string[] | undefined {
  return data.kind === 'directory' ? entriesOf(data.path, data.hasParent) : undefined
}

function isPlain({ kind, target }: FileState): boolean {
  return kind === 'absent' || (kind === 'file' && target === undefined)
}

/** Returns the path, plus its ancestors if they may have to be created too. */
function entriesOf(path: string, hasParent: boolean): readonly string[] {
  return hasParent || path === '/' ? [path] : [path, ...entriesOf(parentOf(path), false)]
}
