import { type ApplyHost, ModuleFailure, type ResultFields } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { yesNo } from '../../kit/script.js'
import { applyFile } from './apply.js'
import type { SetAttributes } from './attributes.js'
import { makeDirectory, makeLink, removePath, setRecursively, setTimes, touchPath } from './path-scripts.js'
import { fileFields } from './result.js'
import { Reader, readState } from './state.js'

/** The changes that `planPath` returns. */
export type PathChanges = { readonly path: string } & (
  | { readonly kind: 'absent' | 'missing' }
  | { readonly kind: 'directory'; readonly set: SetAttributes; readonly hasParent: boolean }
  | {
      readonly kind: 'below'
      readonly modes: string
      readonly owner: string
      readonly group: string
      readonly label: string
      readonly links: '-L' | '-P'
    }
  | {
      readonly kind: 'touch'
      readonly set: SetAttributes
      readonly relative: string
      readonly times: string
      readonly follow: boolean
    }
  | {
      readonly kind: 'times'
      readonly atime: string
      readonly mtime: string
      readonly follow: string
      readonly recurse: string
    }
  | { readonly kind: 'sequence'; readonly first: PathChanges; readonly second: PathChanges }
  | {
      readonly kind: 'link'
      readonly src: string
      readonly hard: boolean
      readonly force: boolean
      readonly set: SetAttributes
    }
  | { readonly kind: 'attributes'; readonly set: SetAttributes; readonly follow: boolean }
)

/** Applies the changes that `planPath` returned, with one round trip per step. */
export async function applyPath(host: ApplyHost, work: PathChanges): Promise<ResultFields> {
  const { path } = work
  switch (work.kind) {
    case 'missing':
      throw new ModuleFailure(
        `${path} is absent`,
        { path },
        'to create it, use state: touch, directory or link, or the module copy',
      )
    case 'absent':
      await mustRun(host, removePath({ path }), `remove ${path}`)
      return { path, state: 'absent' }
    case 'sequence': {
      const fields = await applyPath(host, work.first)
      await applyPath(host, work.second)
      return fields
    }
    case 'times': {
      const { atime, mtime, follow, recurse } = work
      await mustRun(host, setTimes({ path, atime, mtime, follow, recurse }), `touch ${path}`)
      return {}
    }
    case 'attributes':
      return applyFile(host, work)
    case 'link': {
      const { src, set } = work
      const kind = work.hard ? 'hard' : 'symbolic'
      const script = makeLink({
        path,
        src,
        kind,
        force: work.force ? 'yes' : 'no',
        owner: set.owner,
        group: set.group,
        label: set.label,
      })
      return { ...(await stateAfter(host, path, script, `link ${path} to ${src}`)), src }
    }
    case 'touch':
      return stateAfter(
        host,
        path,
        touchPath({
          path,
          ...work.set,
          relative: work.relative,
          times: work.times,
          follow: yesNo(work.follow),
        }),
        `touch ${path}`,
      )
    case 'directory':
      return stateAfter(host, path, makeDirectory({ path, ...work.set }), `create ${path}`)
    case 'below':
      return stateAfter(host, path, setRecursively(recursiveValues(work)), `set owner or mode below ${path}`)
  }
}

const recursiveValues = ({
  path,
  modes,
  owner,
  group,
  label,
  links,
}: Extract<PathChanges, { kind: 'below' }>) => ({
  path,
  modes,
  owner,
  group,
  label,
  links,
})

async function stateAfter(
  host: ApplyHost,
  path: string,
  script: Parameters<typeof mustRun>[1],
  action: string,
) {
  const { stdout } = await mustRun(host, script, action)
  return fileFields(path, readState(new Reader(stdout)))
}
