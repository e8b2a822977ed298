import type { ApplyHost, ResultFields } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { expandHome, findPath, printState } from './fragments.js'
import type { FileChanges } from './plan.js'
import { fileFields } from './result.js'
import { setContext } from './selinux-context.js'
import { Reader, readState } from './state.js'
import { writeFile } from './write.js'

// Run chown before chmod, because chown clears the set-id bits.
const script = shellScript(
  'set-attributes',
  'apply',
  ['path', 'mode', 'owner', 'group', 'label', 'follow'],
  `${expandHome}${findPath}${printState}${setContext}
fs_expand "$path"
path=$fs_path
if [ "$follow" != yes ] && [ -L "$path" ]; then
  if [ -n "$owner" ]; then chown -h -- "$owner" "$path" || exit 1; fi
  if [ -n "$group" ]; then chgrp -h -- "$group" "$path" || exit 1; fi
  fs_relabel -h -- "$path" || exit 1
else
  if [ -n "$owner" ]; then chown -- "$owner" "$path" || exit 1; fi
  if [ -n "$group" ]; then chgrp -- "$group" "$path" || exit 1; fi
  chmod -- "$mode" "$path" || exit 1
  fs_relabel -- "$path" || exit 1
fi
fs_state "$path" "$follow" no`,
)

/** Applies the changes that `planFile` returned. */
export async function applyFile(host: ApplyHost, work: FileChanges): Promise<ResultFields> {
  if (work.kind === 'write') return writeFile(host, work.spec)
  const values = { path: work.path, ...work.set, follow: work.follow ? 'yes' : 'no' }
  const completed = await mustRun(host, script(values), `set owner or mode of ${work.path}`)
  return fileFields(work.path, readState(new Reader(completed.stdout)))
}
