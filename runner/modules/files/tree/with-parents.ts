import type { ApplyHost, ResultFields } from '../../kit/module.js'
import { applyFile } from '../lib/apply.js'
import { attributesAfter, attributesOf, type WantedAttributes } from '../lib/attributes.js'
import { applyPath } from '../lib/path-apply.js'
import type { FileChanges } from '../lib/plan.js'
import { parentOf } from '../lib/probe.js'

/** Applies the changes to a file. The directories that it creates get the file's owner, and `directory_mode`. */
export async function applyWithParents(
  host: ApplyHost,
  args: WantedAttributes & { readonly directory_mode?: string | undefined },
  data: FileChanges,
): Promise<ResultFields> {
  if (data.kind !== 'write' || !data.spec.parents || data.spec.before.parent) return applyFile(host, data)
  const { set } = attributesAfter(
    { ...attributesOf(args), mode: args.directory_mode },
    data.spec.before,
    true,
  )
  await applyPath(host, { kind: 'directory', path: parentOf(data.spec.path), set, hasParent: false })
  return applyFile(host, { ...data, spec: { ...data.spec, parents: false } })
}
