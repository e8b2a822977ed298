/** Builds the registered result of the module `file`. For a symlink, the result describes either the link or its target. */
import type { Difference } from '../../../events.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import type { ResultFields } from '../../kit/module.js'
import type { PathChanges } from '../lib/path-apply.js'
import { fileFields } from '../lib/result.js'
import { type FileArgs, followsLink, hasTrailingSlash } from './args.js'
import type { PathState } from './probe.js'

/** Returns the fields of the path as the probe found it. The fields that `apply` returns override them. */
export function probedFields(args: FileArgs, state: PathState): ResultFields {
  if (args.state === 'link' || args.state === 'hard')
    return { ...fileFields(state.path, state.file), src: args.src }
  if (args.state === 'absent' && isAbsentToAnsible(args, state)) return { path: state.path, state: 'absent' }
  const describesTarget = followsLink(args) && !ansibleDescribesLink(args, state)
  return fileFields(state.path, describesTarget ? state.followed : state.file)
}

/** Whether `apply` changes the target of a symlink while the result describes the link. The target's fields must then be dropped. */
export function changesUndescribedTarget(args: FileArgs, state: PathState, changes: PathChanges): boolean {
  // With `state: link`, a change of the link itself has the kind `link`.
  if (args.state === 'link') return changes.kind === 'attributes'
  if (args.state === 'hard' || args.state === 'absent') return false
  return args.follow === true && ansibleDescribesLink(args, state)
}

/** Whether this is an Ansible task whose result describes the symlink at the path, even if the task follows that link. */
function ansibleDescribesLink(args: FileArgs, { file }: PathState): boolean {
  const namesTarget =
    args.state === 'directory' || args.state === 'file' || args.recurse || hasTrailingSlash(args)
  return isAnsibleTask(args) && file.kind === 'link' && !namesTarget
}

/** Whether this is an Ansible task that does not see the path: a dangling link, or a file that is named with a trailing slash. */
function isAbsentToAnsible(args: FileArgs, { followed }: PathState): boolean {
  const isDanglingLink = followed.kind === 'link'
  return isAnsibleTask(args) && (isDanglingLink || (followed.kind !== 'directory' && hasTrailingSlash(args)))
}

/** Returns Ansible's `diff` field, which has the properties of the path before and after the change. */
export const ansibleDiff = (differences: readonly Difference[], { path }: ResultFields) => ({
  before: { path, ...propertiesIn(differences.map(({ before }) => before)) },
  after: { path, ...propertiesIn(differences.map(({ after }) => after)) },
})

/**
 * A `Difference` has only the text that `--diff` prints, with one property on each line. This function reads the properties back:
 * `mode 0644` becomes `{ mode: '0644' }`, and `link to a` becomes `{ src: 'a' }`.
 */
function propertiesIn(texts: readonly string[]): Record<string, string> {
  const lines = texts.map((text) => text.replace(/^(?:hard )?link to /, 'src ')).join('')
  return Object.fromEntries([...lines.matchAll(/^(\w+) (.*)$/gm)].map(([, name, value]) => [name, value]))
}
