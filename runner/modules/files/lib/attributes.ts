import { inTaskOf, isAnsibleTask } from '../../kit/ansible-task.js'
import { modeAfter, newMode, usualUmask } from './mode.js'
import { plannedContext, type WantedContext } from './selinux-context.js'
import type { FileState } from './state.js'

/** The requested owner, group, mode and SELinux context of a file. */
export interface WantedAttributes extends WantedContext {
  readonly mode?: string | undefined
  readonly owner?: string | undefined
  readonly group?: string | undefined
}

/** The attributes for a script to set. An empty owner or group is left unchanged. */
export interface SetAttributes {
  /** Empty for a new directory without a requested mode, so that the umask and the parent directory determine it. */
  readonly mode: string
  readonly owner: string
  readonly group: string
  /** The SELinux context parts returned by `plannedContext`. */
  readonly label: string
  /** The umask for directories that are created without a mode. */
  readonly umask: string
}

/** Returns attributes that set only the mode. */
export const onlyMode = (mode: string): SetAttributes => ({
  mode,
  owner: '',
  group: '',
  label: '',
  umask: usualUmask,
})

/** Picks the file attributes from a module's arguments. */
export function attributesOf(args: WantedAttributes): WantedAttributes {
  const { mode, owner, group, seuser, serole, setype, selevel } = args
  return inTaskOf(args, { mode, owner, group, seuser, serole, setype, selevel })
}

/** Returns the umask for new files and symbolic modes. Only Ansible tasks follow the one of the host. */
export const umaskOf = (
  wanted: WantedAttributes,
  { umask = usualUmask }: Pick<FileState, 'umask'>,
): string => (isAnsibleTask(wanted) ? umask : usualUmask)

/** Returns the wanted mode. Unlike that of chmod, Ansible's `=` also clears the special bits of a directory. */
export function modeOf(wanted: WantedAttributes): string | undefined {
  if (!isAnsibleTask(wanted)) return wanted.mode
  return wanted.mode?.replace(
    /(?<=^|,)([ugoa]*)=/g,
    (_, who) => `${who}-s${/^[ug]+$/.test(who) ? '' : 't'},${who}=`,
  )
}

/** Returns the symbolic mode that Ansible applies to a file that it has created in place, or '' if the mode is absolute. */
export function relativeMode(wanted: WantedAttributes): string {
  // `u-s` changes nothing in a new file.
  const mode = modeOf(wanted) ?? 'u-s'
  return isAnsibleTask(wanted) && /^\D/.test(mode) ? mode : ''
}

/** Returns the attributes to set on a new or existing file, and a summary phrase for each one that changes. */
export function attributesAfter(
  wanted: WantedAttributes,
  state: FileState,
  isDirectory = state.kind === 'directory',
): { set: SetAttributes; phrases: string[] } {
  const current = state.kind === 'absent' || state.kind === 'link' ? undefined : state.mode
  const umask = umaskOf(wanted, state)
  const mode =
    wanted.mode === undefined
      ? (current ?? newMode(isDirectory, umask))
      : modeAfter(modeOf(wanted)!, current, isDirectory, umask)
  const phrases: string[] = []
  if (state.kind !== 'absent' && current !== undefined && current !== mode)
    phrases.push(`mode ${current} → ${mode}`)
  const owner = idAfter(wanted.owner, state.owner, state.uid)
  const group = idAfter(wanted.group, state.group, state.gid)
  if (state.kind !== 'absent') {
    if (owner !== '') phrases.push(`owner ${state.owner} → ${owner}`)
    if (group !== '') phrases.push(`group ${state.group} → ${group}`)
  }
  const { label, phrases: relabel } = plannedContext(wanted, state)
  const isNew = current === undefined && wanted.mode === undefined
  // The host applies a symbolic mode, because a new directory may inherit the setgid bit and a default ACL.
  const isRelative = current === undefined && isAnsibleTask(wanted) && /^\D/.test(wanted.mode ?? '')
  const directoryMode = isRelative ? modeOf(wanted)! : folderMode(mode)
  const set = { mode: isDirectory ? (isNew ? '' : directoryMode) : mode, owner, group, label, umask }
  return { set, phrases: [...phrases, ...relabel] }
}

/** Pads a mode to five digits, because with fewer GNU chmod preserves a directory's set-id bits. */
export const folderMode = (mode: string): string => mode.padStart(5, '0')

function idAfter(wanted: string | undefined, name: string, id: number): string {
  if (wanted === undefined || wanted === name || wanted === `${id}`) return ''
  return wanted
}
