import type { FileKind } from './state.js'

/** Returns the type and permission flags of Ansible's `stat` and `find`, such as `isreg`, `isuid` and `rusr`. */
export function flagsOf(kind: FileKind | 'other', bits: number): Readonly<Record<string, boolean>> {
  return {
    isreg: kind === 'file',
    isdir: kind === 'directory',
    islnk: kind === 'link',
    isfifo: kind === 'fifo',
    issock: kind === 'socket',
    isblk: kind === 'block',
    ischr: kind === 'char',
    ...permissions(bits),
    isuid: (bits & 0o4000) !== 0,
    isgid: (bits & 0o2000) !== 0,
  }
}

/** Returns the nine permission flags, from `rusr` to `xoth`. */
function permissions(bits: number): Readonly<Record<string, boolean>> {
  const classShifts = ['usr', 'grp', 'oth'].map((name, at) => [name, 6 - 3 * at] as const)
  const permissionBits = [...'rwx'].map((name, at) => [name, 4 >> at] as const)
  return Object.fromEntries(
    classShifts.flatMap(([userClass, shift]) =>
      permissionBits.map(([permission, bit]) => [`${permission}${userClass}`, ((bits >> shift) & bit) !== 0]),
    ),
  )
}
