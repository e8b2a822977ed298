import type { ResultFields } from '../../kit/module.js'
import type { FileState } from './state.js'

const ansibleKinds = { file: 'file', directory: 'directory', link: 'link', absent: 'absent' } as const

/** Returns the result fields of Ansible's file modules for a path. */
export function fileFields(path: string, state: FileState): ResultFields {
  const kind = state.kind in ansibleKinds ? state.kind : 'special'
  if (kind === 'absent') return { path, dest: path, state: 'absent' }
  const { owner, group, mode, uid, gid, size, sha256, context, nlink } = state
  const sum = sha256 === undefined ? {} : { checksum: sha256 }
  const secontext = context === undefined ? {} : { secontext: context }
  // Ansible reports a file with several hard links as `hard`.
  const reportedKind = kind === 'file' && nlink > 1 ? 'hard' : kind
  return { path, dest: path, state: reportedKind, owner, group, mode, uid, gid, size, ...sum, ...secontext }
}
