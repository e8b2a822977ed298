import { basename } from 'node:path'
import type { ProbeHost } from '../../kit/module.js'
import { yesNo } from '../../kit/script.js'
import type { WantedAttributes } from '../lib/attributes.js'
import { probePath } from '../lib/path-scripts.js'
import { needsPolicyContext } from '../lib/selinux-context.js'
import { type FileState, Reader, readState } from '../lib/state.js'
import { probeTimes, type SameTimes, type WantedTimes } from './times.js'

/** The desired state of a path. */
export interface PathSpec extends WantedAttributes, WantedTimes {
  readonly path: string
  readonly state?: 'file' | 'directory' | 'touch' | 'link' | 'hard' | 'absent' | undefined
  readonly src?: string | undefined
  readonly force: boolean
  /** Whether `recurse` also changes the targets of symlinks in the directory. */
  readonly followsBelow?: boolean
}

/** The default flags of a `PathSpec`. */
export const pathDefaults = {
  recurse: false,
  force: false,
  follow: false,
} as const

/** A distinct combination of mode, ownership and context among the files below a directory. */
export interface Descendant {
  readonly mode: string
  readonly isDirectory: boolean
  readonly isLink: boolean
  readonly owners: readonly string[]
  readonly groups: readonly string[]
  readonly context: string
}

export interface PathState {
  readonly path: string
  readonly file: FileState
  readonly followed: FileState
  readonly source?: FileState
  readonly below: readonly Descendant[]
  /** Whether the path is a non-empty directory. Checked only if a link is to replace it. */
  readonly hasEntries: boolean
  readonly sameTimes?: SameTimes
}

/** Probes a path. A whole tree still needs only one round trip. */
export async function probeFilePath(host: ProbeHost, spec: PathSpec): Promise<PathState> {
  const [state, sameTimes] = await Promise.all([probeState(host, spec), probeTimes(host, spec.path, spec)])
  if (spec.state !== 'hard' || !spec.src || state.followed.kind !== 'directory')
    return { ...state, sameTimes }
  // As with `ln`, if the destination is a directory, the hard link is created inside it.
  const path = `${state.path}/${basename(spec.src)}`
  return { ...(await probeState(host, { ...spec, path })), sameTimes: await probeTimes(host, path, spec) }
}

async function probeState(host: ProbeHost, spec: PathSpec): Promise<PathState> {
  const { path } = spec
  // Do not probe the target of a forced link, because it may be inaccessible and need not exist.
  const src = spec.state === 'link' && spec.force && !setsTarget(spec) ? '' : (spec.src ?? '')
  const { stdout } = await host.query(
    probePath({
      path,
      src,
      recurse: recurseMode(spec),
      policy: yesNo(needsPolicyContext(spec)),
    }),
  )
  const reader = new Reader(stdout)
  const home = reader.requireLine('home')
  const full = path === '~' || path.startsWith('~/') ? home + path.slice(1) : path
  const file = readState(reader)
  const followed = file.kind === 'link' ? readState(reader) : file
  const source = src === '' ? {} : { source: readState(reader) }
  const below: Descendant[] = []
  let hasEntries = false
  for (let line = reader.line(); line !== undefined && line !== ''; line = reader.line())
    if (line === 'not empty') hasEntries = true
    else below.push(readDescendant(line))
  return {
    path: full === '/' ? full : full.replace(/\/$/, ''),
    file,
    followed,
    ...source,
    below,
    hasEntries: hasEntries,
  }
}

function readDescendant(line: string): Descendant {
  const [raw = '', uid = '', gid = '', owner = '', group = '', context = ''] = line.split(' ')
  const bits = Number.parseInt(raw, 16)
  const mode = (bits & 0o7777).toString(8).padStart(4, '0')
  return {
    mode,
    isDirectory: bits >> 12 === 4,
    isLink: bits >> 12 === 10,
    owners: [uid, owner],
    groups: [gid, group],
    context,
  }
}

export const setsTarget = ({ state, follow, mode, owner, group }: PathSpec): boolean =>
  state === 'hard' || (follow && (mode ?? owner ?? group) !== undefined)

function recurseMode({ state, force, recurse, followsBelow }: PathSpec): string {
  if (state === 'link' && force) return 'content'
  return recurse && followsBelow ? 'links' : yesNo(recurse)
}
