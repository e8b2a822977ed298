/** A mount as listed in /proc/mounts and fstab. */
export interface MountPoint {
  readonly src: string
  readonly path: string
  readonly fstype: string
  readonly opts: string
}

export interface FstabEntry extends MountPoint {
  readonly dump: string
  readonly passno: string
}

export const decodeField = (word: string): string =>
  word.replace(/\\([0-7]{3})/g, (_all, code) => String.fromCharCode(Number.parseInt(code, 8)))
const encode = (word: string) =>
  word.replace(/[\s\\#]/g, (char) => `\\${char.charCodeAt(0).toString(8).padStart(3, '0')}`)

/** Parses /proc/mounts. A later mount on the same path hides the earlier one. */
export function readMounts(body: string): MountPoint[] {
  return body.split('\n').flatMap((line) => {
    const [src, path, fstype, opts] = line.split(' ')
    if (src === undefined || path === undefined || fstype === undefined || opts === undefined) return []
    return [{ src: decodeField(src), path: decodeField(path), fstype, opts }]
  })
}

/** Sets or removes the entry for a path, or for `src`, if given, in the case of swap. Returns the same array if nothing changes. */
export function editFstab(
  lines: readonly string[],
  path: string,
  entry: FstabEntry | undefined,
  src?: string,
  isAnsible = false,
): readonly string[] {
  const words = (line: string) =>
    line.trim().startsWith('#') ? [] : line.trim().split(/\s+/).map(decodeField)
  const matches = (line: string) => {
    const [source, mountPoint] = words(line)
    return (
      mountPoint?.replace(/(?<=.)\/+$/, '') === path &&
      (path.startsWith('/') || src === undefined || source === src)
    )
  }
  const found = lines.filter(matches)
  if (!entry) return found.length === 0 ? lines : lines.filter((line) => !matches(line))
  const { fstype, opts, dump, passno } = entry
  const wanted = [entry.src, entry.path, fstype, opts, dump, passno]
  const line = wanted.map(encode).join(' ')
  if (isAnsible) {
    // Ansible keeps repeated entries, and rewrites them from the first one that differs or lacks its last fields.
    const from = lines.findIndex((one) => matches(one) && wanted.some((word, at) => word !== words(one)[at]))
    if (found.length > 0)
      return from < 0 ? lines : lines.map((one, at) => (at >= from && matches(one) ? line : one))
  }
  if (found.length === 1 && sameFields(words(found[0]!), wanted)) return lines
  const at = lines.findIndex(matches)
  const others = lines.filter((one) => !matches(one))
  return at < 0 ? [...others, line] : others.toSpliced(at, 0, line)
}

/** Compares fstab fields. The last two are optional and default to 0. */
function sameFields(current: readonly string[], wanted: readonly string[]): boolean {
  return wanted.every((word, at) => word === (current[at] ?? (at >= 4 ? '0' : undefined)))
}

/** Returns whether a mount has another tmpfs size or lacks a requested option. Checks only options the kernel always reports. */
export function lacksOption(opts: string, mounted: MountPoint): boolean {
  const active = mounted.opts.split(',')
  return opts.split(',').some((option) => {
    const [, amount, unit = ''] = /^size=(\d+)([mg])$/.exec(option.toLowerCase()) ?? []
    if (amount && mounted.fstype === 'tmpfs')
      return !active.includes(`size=${Number(amount) * (unit === 'g' ? 1024 ** 2 : 1024)}k`)
    if (/^(exec|suid|dev)$/.test(option)) return active.includes(`no${option}`)
    return /^(ro|rw|sync|no(exec|suid|dev|atime|diratime))$/.test(option) && !active.includes(option)
  })
}
