import { creation, deletion } from '../../../changes.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../../kit/module.js'
import { attributesAfter, folderMode, modeOf, relativeMode, umaskOf } from '../lib/attributes.js'
import { modeAfter } from '../lib/mode.js'
import type { PathChanges } from '../lib/path-apply.js'
import { attributeDifference, providesOf } from '../lib/plan.js'
import { parentOf } from '../lib/probe.js'
import { plannedContext, wholeContext } from '../lib/selinux-context.js'
import type { FileState } from '../lib/state.js'
import { type Descendant, type PathSpec, type PathState, setsTarget } from './probe.js'
import { planTimes } from './times.js'

/** Plans the changes to a path. @throws ModuleFailure if the path exists with an incompatible type */
export function planPath(given: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const spec = withDefaults(given, state)
  if (isAnsibleTask(spec)) checkKind(spec, state)
  const change = planState(spec, state)
  if (spec.state === 'absent' || change?.data.kind === 'missing') return change
  return inSequence(change, planTimes(state.path, spec, state.sameTimes ?? {}))
}

/** @throws ModuleFailure where Ansible does not take a path for the kind that the task needs */
function checkKind({ path, state, follow }: PathSpec, { file, followed }: PathState): void {
  if (!path.endsWith('/')) {
    if (file.kind === 'link' && !follow && (state === 'file' || state === 'directory'))
      throw new ModuleFailure(
        `${path} is a link, not a ${state}`,
        {},
        'to change its target, set follow: true',
      )
    if (state === 'file' && followed.kind === 'link')
      throw new ModuleFailure(`${path} is a link to a missing file`)
  } else if (state === 'absent' && file.kind === 'link' && followed.kind === 'directory')
    // Ansible empties the target, and then fails.
    throw new ModuleFailure(`${path} is a link to a directory`, {}, 'to remove the link, remove the slash')
  else if (state !== 'absent' && state !== 'directory' && followed.kind !== 'directory')
    throw new ModuleFailure(`${path} is not a directory`, {}, 'remove the slash at its end')
}

/** Fills in defaults. Without `state` a path keeps its type, and without `src` a link keeps its target. */
function withDefaults(spec: PathSpec, { path, file, followed }: PathState): PathSpec {
  if (spec.state === undefined && spec.recurse) return { ...spec, state: 'directory' }
  if (spec.state === undefined && spec.src !== undefined) {
    if (file.kind === 'link') return { ...spec, state: 'link' }
    throw new ModuleFailure(`${path} is not a link, so src needs state: link or hard`)
  }
  if (spec.src !== undefined || (spec.state !== 'link' && spec.state !== 'hard')) return spec
  const linkExists = spec.state === 'link' ? file.kind === 'link' : file.kind === 'file' && file.nlink > 1
  if (!linkExists) throw new ModuleFailure(`src is required to create the link ${path}`)
  return { ...spec, state: undefined, follow: spec.follow && followed.kind !== 'link' }
}

/** Returns the `touch` options for the timestamps that `state: touch` sets to the current time. */
function touchOptions({ follow, access_time, modification_time }: PathSpec): string {
  const isNow = (time: string | undefined) => time === undefined || time === 'now'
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

/** Plans the attribute changes of a link's target. */
function planTarget(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { source } = state
  if (!setsTarget(spec) || !source || source.kind === 'absent' || source.kind === 'link') return undefined
  return planAttributes({ ...spec, follow: true }, { ...state, followed: source })
}

function planState(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  switch (spec.state) {
    case 'absent':
      if (state.file.kind === 'absent') return undefined
      // To Ansible, a path with a trailing slash is never a file.
      if (isAnsibleTask(spec) && spec.path.endsWith('/') && state.followed.kind !== 'directory')
        return undefined
      return { summary: [deletion(state.path)], data: { kind: 'absent', path: state.path } }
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
      summary: [creation(`${path}/`)],
      provides: [`file:${path}`],
      data: { kind: 'directory', path, set, hasParent: state.file.parent },
    }
  }
  if (state.followed.kind !== 'directory')
    throw new ModuleFailure(`${path} is a ${state.file.kind}, not a directory`)
  const top = planAttributes(spec, state)
  const umask = umaskOf(spec, state.file)
  const differs = spec.recurse && state.below.some((below) => descendantDiffers(spec, below, umask))
  if (!differs) return top
  const { owner = '', group = '' } = spec
  const modes = descendantModes(modeOf(spec), state.below, umask)
  return {
    summary: [...(top?.summary ?? []), `owner or mode below ${path}`],
    differences: top?.differences ?? [],
    data: {
      kind: 'below',
      path,
      modes,
      owner,
      group,
      label: wholeContext(spec),
      links: spec.followsBelow ? '-L' : '-P',
    },
  }
}

function descendantDiffers(spec: PathSpec, descendant: Descendant, umask: string): boolean {
  const { owner, group } = spec
  const mode = modeOf(spec)
  if (owner !== undefined && !descendant.owners.includes(owner)) return true
  if (group !== undefined && !descendant.groups.includes(group)) return true
  if (descendant.context !== '' && plannedContext(spec, { ...descendant, kind: 'file' }).label !== '')
    return true
  return (
    mode !== undefined &&
    !descendant.isLink &&
    modeAfter(mode, descendant.mode, descendant.isDirectory, umask) !== descendant.mode
  )
}

function descendantModes(mode: string | undefined, all: readonly Descendant[], umask: string): string {
  if (mode === undefined) return ''
  const lines = all.flatMap((below) => {
    const after = modeAfter(mode, below.mode, below.isDirectory, umask)
    return below.isLink || after === below.mode
      ? []
      : [below.isDirectory ? `d ${below.mode} ${folderMode(after)}` : `f ${below.mode} ${after}`]
  })
  return [...new Set(lines)].join('\n')
}

function planTouch(spec: PathSpec, state: PathState): Change<PathChanges> | undefined {
  const { path, followed } = state
  const times = touchOptions(spec)
  const preserve = times === ''
  const { set, phrases } = attributesAfter(spec, spec.follow ? followed : state.file)
  if (followed.kind !== 'absent' && preserve && phrases.length === 0) return undefined
  const isNew = followed.kind === 'absent'
  // Skip chmod if possible: anyone with write access can touch a file, but only its owner can set the mode.
  const isLink = !spec.follow && state.file.kind === 'link'
  const mode = !isLink && (isNew || phrases.length > 0) ? set.mode : ''
  return {
    summary: isNew
      ? [{ ...creation(path), attributes: phrases }]
      : preserve
        ? phrases
        : [{ action: 'change', verb: 'touch', subject: path, attributes: phrases }],
    ...(followed.parent ? {} : { requires: [`file:${parentOf(path)}`] }),
    provides: providesOf(path),
    data: {
      kind: 'touch',
      path,
      set: { ...set, mode },
      times,
      follow: spec.follow,
      relative: relativeMode(spec),
    },
  }
}

function planLink(spec: PathSpec, kind: 'link' | 'hard', state: PathState): Change<PathChanges> | undefined {
  const { path, file, source } = state
  const src = spec.src!
  const isLinked = kind === 'link' ? file.kind === 'link' && file.target === src : isSameInode(file, source)
  // With `follow`, Ansible sets the owner of the target only.
  const ownership = kind === 'link' &&
    spec.follow &&
    isAnsibleTask(spec) && { owner: undefined, group: undefined }
  const { set, phrases } = attributesAfter({ ...spec, ...ownership, mode: undefined }, file)
  const absolute = src.startsWith('/') ? src : `${parentOf(path)}/${src}`
  const isGone = source?.kind === 'absent' || (source?.kind === 'link' && isAnsibleTask(spec))
  const missing = isGone && (!spec.force || kind === 'hard') ? [`file:${absolute}`] : []
  // Ansible also needs the target of a link that is already there.
  const isDone = isLinked && !(missing.length > 0 && isAnsibleTask(spec))
  if (isDone && (kind === 'hard' || phrases.length === 0)) return undefined
  if (!isLinked) assertReplaceable(spec, kind, state)
  // Ansible would set the attributes on the file that the replaced link points to.
  const setsOther = kind === 'hard' && file.kind === 'link' && !isSameInode(state.followed, source)
  if (setsOther && isAnsibleTask(spec) && setsTarget({ ...spec, state: undefined }))
    throw new ModuleFailure(`a link is not followed: ${path}`, {}, 'to replace it, set follow: false')
  const parent = file.parent ? [] : [`file:${parentOf(path)}`]
  const before =
    file.kind === 'absent' ? '' : file.kind === 'link' ? `link to ${file.target}\n` : `${file.kind}\n`
  // A symbolic link is created again, so it needs its owner and group even if the old one has them.
  const { owner = isLinked ? `${file.uid}` : '', group = isLinked ? `${file.gid}` : '' } = {
    ...spec,
    ...ownership,
  }
  const after = kind === 'link' ? `link to ${src}\n` : `hard link to ${src}\n`
  return {
    summary: isLinked
      ? phrases.map((phrase) => `${phrase} of ${path}`)
      : [`link ${path} → ${src}`, ...phrases],
    differences: [isLinked ? attributeDifference(path, phrases) : { subject: path, before, after }],
    requires: [...parent, ...missing],
    provides: providesOf(path),
    data: {
      kind: 'link',
      path,
      src,
      hard: kind === 'hard',
      force: spec.force,
      set: kind === 'link' ? { ...set, owner, group } : set,
    },
  }
}

/** As in Ansible, replacing a file or directory with a link requires `force`, and the directory must be empty. */
function assertReplaceable(
  { force, src }: PathSpec,
  kind: 'link' | 'hard',
  { path, file, hasEntries }: PathState,
): void {
  if (file.kind === 'absent' || file.kind === 'link') return
  if (file.kind === 'directory' && kind === 'hard') throw new ModuleFailure(`${path} is a directory`)
  if (!force)
    throw new ModuleFailure(
      `${path} is a ${file.kind}`,
      { dest: path, src },
      'force: true replaces it with the link',
    )
  if (hasEntries) throw new ModuleFailure(`${path} is a directory that is not empty`)
}

function isSameInode(file: FileState, source: FileState | undefined): boolean {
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
