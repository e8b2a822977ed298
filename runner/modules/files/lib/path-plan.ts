import { type Change, ModuleFailure, type ProbeHost } from '../../kit/module.js'
import { yesNo } from '../../kit/script.js'
import { attributesAfter, folderMode, type WantedAttributes } from './attributes.js'
import { modeAfter } from './mode.js'
import type { PathChanges } from './path-apply.js'
import { probePath } from './path-scripts.js'
import { attributeDifference, providesOf } from './plan.js'
import { parentOf } from './probe.js'
import { needsPolicyContext, plannedContext, wholeContext } from './selinux-context.js'
import { type FileState, Reader, readState } from './state.js'

/** What is asked of a path. */
export interface PathSpec extends WantedAttributes {
  readonly path: string
  readonly state?: 'file' | 'directory' | 'touch' | 'link' | 'hard' | 'absent' | undefined
  readonly src?: string | undefined
  readonly recurse: boolean
  readonly force: boolean
  readonly follow: boolean
  readonly modification_time?: 'now' | 'preserve' | undefined
  readonly access_time?: 'now' | 'preserve' | undefined
}

/** What is not asked of a path. */
export const pathDefaults = {
  recurse: false,
  force: false,
  follow: false,
} as const

/** One kind of mode, owner and context among the files below a folder. */
interface Below {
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
  readonly below: readonly Below[]
  /** A directory with something in it, where a link is to replace it. */
  readonly isFull: boolean
}

/** One round trip, also for a whole tree. */
export async function probeFilePath(host: ProbeHost, spec: PathSpec): Promise<PathState> {
  const { path, recurse } = spec
  // A link that may lead to nothing may lead to what cannot be seen.
  const src = spec.state === 'link' && spec.force && !setsTarget(spec) ? '' : (spec.src ?? '')
  const { stdout } = await host.query(
    probePath({
      path,
      src,
      recurse: spec.state === 'link' && spec.force ? 'content' : yesNo(recurse),
      policy: yesNo(needsPolicyContext(spec)),
    }),
  )
  const reader = new Reader(stdout)
  const home = reader.must('home')
  const full = path === '~' || path.startsWith('~/') ? home + path.slice(1) : path
  const file = readState(reader)
  const followed = file.kind === 'link' ? readState(reader) : file
  const source = src === '' ? {} : { source: readState(reader) }
  const below: Below[] = []
  let isFull = false
  for (let line = reader.line(); line !== undefined && line !== ''; line = reader.line())
    if (line === 'not empty') isFull = true
    else below.push(readBelow(line))
  return { path: full === '/' ? full : full.replace(/\/$/, ''), file, followed, ...source, below, isFull }
}

function readBelow(line: string): Below {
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

/** @throws ModuleFailure where something of another kind stands there */
export function planPath(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { path, followed } = state
  const change = planState(spec, state)
  const times = timesOf(spec)
  if (times === '' || spec.state === 'touch' || spec.state === 'absent' || followed.kind === 'absent')
    return change
  return inSequence(change, { summary: [`touch ${path}`], data: { kind: 'times', path, times } })
}

/** The options of `touch` for the timestamps to update. */
function timesOf({ state, follow, access_time, modification_time }: PathSpec): string {
  const isNow = (time: string | undefined) => (time === undefined ? state === 'touch' : time === 'now')
  const letters = `${isNow(access_time) ? 'a' : ''}${isNow(modification_time) ? 'm' : ''}`
  return letters && `-c${letters === 'am' ? '' : letters}${follow ? '' : 'h'}`
}

function inSequence(
  first: Change<PathChanges> | undefined,
  second: Change<PathChanges> | undefined,
): Change<PathChanges> | undefined {
  if (!first || !second) return first ?? second
  return {
    ...first,
    summary: [...first.summary, ...second.summary],
    differences: [...(first.differences ?? []), ...(second.differences ?? [])],
    data: { kind: 'sequence', path: first.data.path, first: first.data, second: second.data },
  }
}

const setsTarget = ({ state, follow, mode, owner, group }: PathSpec): boolean =>
  state === 'hard' || (follow && (mode ?? owner ?? group) !== undefined)

/** The attributes of the file that a link leads to. */
function planTarget(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { source } = state
  if (!setsTarget(spec) || !source || source.kind === 'absent' || source.kind === 'link') return undefined
  return planAttributes({ ...spec, follow: true }, { ...state, followed: source })
}

function planState(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  switch (spec.state) {
    case 'absent':
      if (state.file.kind === 'absent') return undefined
      return { summary: [`remove ${state.path}`], data: { kind: 'absent', path: state.path } }
    case 'directory':
      return planDirectory(spec, state)
    case 'touch':
      return planTouch(spec, state)
    case 'link':
    case 'hard':
      return inSequence(planLink(spec, spec.state, state), planTarget(spec, state))
    default:
      return planAttributes(spec, state)
  }
}

function planDirectory(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { path } = state
  if (state.file.kind === 'absent') {
    const { set } = attributesAfter(spec, state.file, true)
    return {
      summary: [`create ${path}/`],
      provides: [`file:${path}`],
      data: { kind: 'directory', path, set, hasParent: state.file.parent },
    }
  }
  if (state.followed.kind !== 'directory')
    throw new ModuleFailure(`${path} is a ${state.file.kind}, not a directory`)
  const top = planAttributes(spec, state)
  const differs = spec.recurse && state.below.some((below) => belowDiffers(spec, below))
  if (!differs) return top
  const { owner = '', group = '' } = spec
  const modes = modesBelow(spec.mode, state.below)
  return {
    summary: [...(top?.summary ?? []), `owner or mode below ${path}`],
    differences: top?.differences ?? [],
    data: { kind: 'below', path, modes, owner, group, label: wholeContext(spec) },
  }
}

function belowDiffers(spec: PathSpec, below: Below): boolean {
  const { mode, owner, group } = spec
  if (owner !== undefined && !below.owners.includes(owner)) return true
  if (group !== undefined && !below.groups.includes(group)) return true
  if (below.context !== '' && plannedContext(spec, { ...below, kind: 'file' }).label !== '') return true
  return mode !== undefined && !below.isLink && modeAfter(mode, below.mode, below.isDirectory) !== below.mode
}

function modesBelow(mode: string | undefined, all: readonly Below[]): string {
  if (mode === undefined) return ''
  const lines = all.flatMap((below) => {
    const after = modeAfter(mode, below.mode, below.isDirectory)
    return below.isLink || after === below.mode
      ? []
      : [below.isDirectory ? `d ${below.mode} ${folderMode(after)}` : `f ${below.mode} ${after}`]
  })
  return [...new Set(lines)].join('\n')
}

function planTouch(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { path, followed } = state
  const preserve = spec.modification_time === 'preserve' && spec.access_time === 'preserve'
  const { set, phrases } = attributesAfter(spec, followed)
  if (followed.kind !== 'absent' && preserve && phrases.length === 0) return undefined
  const times = timesOf(spec)
  const made = followed.kind === 'absent'
  return {
    summary: [...(made ? [`create ${path}`] : preserve ? [] : [`touch ${path}`]), ...phrases],
    ...(followed.parent ? {} : { requires: [`file:${parentOf(path)}`] }),
    provides: providesOf(path),
    data: { kind: 'touch', path, set, times },
  }
}

function planLink(spec: PathSpec, kind: 'link' | 'hard', state: PathState): Change<PathChanges> | undefined {
  const { path, file, source } = state
  const src = spec.src!
  const there = kind === 'link' ? file.kind === 'link' && file.target === src : isSame(file, source)
  const { set, phrases } = attributesAfter({ ...spec, mode: undefined }, file)
  if (there && (kind === 'hard' || phrases.length === 0)) return undefined
  if (!there) refuseToReplace(spec, kind, state)
  const absolute = src.startsWith('/') ? src : `${parentOf(path)}/${src}`
  const missing = source?.kind === 'absent' && (!spec.force || kind === 'hard') ? [`file:${absolute}`] : []
  const parent = file.parent ? [] : [`file:${parentOf(path)}`]
  const before =
    file.kind === 'absent' ? '' : file.kind === 'link' ? `link to ${file.target}\n` : `${file.kind}\n`
  const after = kind === 'link' ? `link to ${src}\n` : `hard link to ${src}\n`
  return {
    summary: there ? phrases.map((phrase) => `${phrase} of ${path}`) : [`link ${path} → ${src}`, ...phrases],
    differences: [there ? attributeDifference(path, phrases) : { subject: path, before, after }],
    requires: [...parent, ...missing],
    provides: providesOf(path),
    data: { kind: 'link', path, src, hard: kind === 'hard', force: spec.force, set },
  }
}

/** Whatever a link would replace must be given up by `force`, and a directory must be empty (Ansible's rules). */
function refuseToReplace(
  { force }: PathSpec,
  kind: 'link' | 'hard',
  { path, file, isFull }: PathState,
): void {
  if (file.kind === 'absent' || file.kind === 'link') return
  if (file.kind === 'directory' && kind === 'hard') throw new ModuleFailure(`${path} is a directory`)
  if (!force)
    throw new ModuleFailure(`${path} is a ${file.kind}`, {}, 'force: true replaces it with the link')
  if (isFull) throw new ModuleFailure(`${path} is a directory that is not empty`)
}

function isSame(file: FileState, source: FileState | undefined): boolean {
  return (
    source !== undefined &&
    file.inode === source.inode &&
    file.device === source.device &&
    file.kind !== 'absent'
  )
}

function planAttributes(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { path } = state
  const file = spec.follow ? state.followed : state.file
  if (file.kind === 'absent')
    return {
      summary: [`set owner and mode of ${path}`],
      requires: [`file:${path}`],
      data: { kind: 'missing', path },
    }
  if (spec.state === 'file' && file.kind === 'directory')
    throw new ModuleFailure(`${path} is a directory, not a file`)
  const { set, phrases } = attributesAfter(spec, file)
  if (phrases.length === 0) return undefined
  return {
    summary: phrases.map((phrase) => `${phrase} of ${path}`),
    differences: [attributeDifference(path, phrases)],
    data: { kind: 'attributes', path, set, follow: spec.follow },
  }
}
