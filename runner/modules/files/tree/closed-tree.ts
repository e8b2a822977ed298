import type { ApplyHost, Change, ResultFields } from '../../kit/module.js'
import { applyFile } from '../lib/apply.js'
import { attributesAfter, attributesOf, folderMode, onlyMode } from '../lib/attributes.js'
import { modeAfter } from '../lib/mode.js'
import type { FileState } from '../lib/state.js'
import { applyTree, type TreeArgs, type TreeChanges } from './tree.js'

/** A destination that belongs to the user, whose mode does not let the user enter it. An earlier copy may have set that mode. */
export interface ClosedTree {
  readonly kind: 'closed'
  readonly path: string
  readonly file: FileState
  readonly sourceMode: string
}

/** Opens the directory, plans and applies the copy, and sets the directory's mode again. */
export async function applyClosedTree(
  host: ApplyHost,
  args: TreeArgs,
  { path, file, sourceMode }: ClosedTree,
  plan: () => Promise<Change<TreeChanges> | undefined>,
): Promise<ResultFields> {
  const mode = args.mode === 'preserve' ? sourceMode : args.mode
  const { set, phrases } = attributesAfter({ ...attributesOf(args), mode }, file)
  const setMode = (octal: string) =>
    applyFile(host, { kind: 'attributes', path, set: onlyMode(folderMode(octal)), follow: true })
  await setMode(modeAfter('u+rwx', file.mode, true))
  try {
    const change = await plan()
    return change ? await applyTree(host, change.data) : { changed: phrases.length > 0 }
  } finally {
    await setMode(set.mode)
  }
}
