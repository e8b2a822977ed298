/** The umask that tasks in JavaScript assume on every host. */
export const usualUmask = '022'

/**
 * Applies `spec` to a file's mode and returns the result as four octal digits.
 * @param spec an octal or symbolic mode, as in chmod(1)
 * @param current the current mode, or undefined for a new file
 */
export function modeAfter(
  spec: string,
  current: string | undefined,
  isDirectory: boolean,
  umask = usualUmask,
): string {
  const start = current === undefined || current === '' ? newMode(isDirectory, umask) : current
  if (/^[0-7]+$/.test(spec)) return spec.padStart(4, '0')
  let bits = Number.parseInt(start, 8)
  for (const clause of spec.split(',')) bits = applyClause(bits, clause, isDirectory, umask)
  return bits.toString(8).padStart(4, '0')
}

/** Returns the default mode of a new file or directory. */
export function newMode(isDirectory: boolean, umask: string): string {
  return ((isDirectory ? 0o777 : 0o666) & ~Number.parseInt(umask, 8)).toString(8).padStart(4, '0')
}

const shifts = { u: 6, g: 3, o: 0 } as const
type Who = keyof typeof shifts

function applyClause(bits: number, clause: string, isDirectory: boolean, umask: string): number {
  const [, whoText = '', rest = ''] = /^([ugoa]*)(.*)$/.exec(clause) ?? []
  const everyone: Who[] = ['u', 'g', 'o']
  const classes =
    whoText === '' || whoText.includes('a') ? everyone : everyone.filter((w) => whoText.includes(w))
  // Without a `ugoa` prefix, chmod does not set the bits that the umask masks.
  const allowed = whoText === '' ? 0o7777 & ~Number.parseInt(umask, 8) : 0o7777
  let result = bits
  for (const [, operator, permissions = ''] of rest.matchAll(/([-+=])([ugo]|[rwxXst]*)/g)) {
    const given = maskOf(result, classes, permissions, isDirectory) & allowed
    if (operator === '+') result |= given
    else if (operator === '-') result &= ~given
    else result = (result & ~clearedBy(classes, isDirectory)) | given
  }
  return result
}

function maskOf(bits: number, classes: readonly Who[], permissions: string, isDirectory: boolean): number {
  const copied = (['u', 'g', 'o'] as const).find((who) => who === permissions)
  const letters = copied ? (bits >> shifts[copied]) & 7 : lettersToBits(permissions, bits, isDirectory)
  let mask = 0
  for (const who of classes) mask |= letters << shifts[who]
  if (permissions.includes('s'))
    mask |= (classes.includes('u') ? 0o4000 : 0) | (classes.includes('g') ? 0o2000 : 0)
  if (permissions.includes('t')) mask |= 0o1000
  return mask
}

function lettersToBits(permissions: string, bits: number, isDirectory: boolean): number {
  const searchable = isDirectory || (bits & 0o111) !== 0
  return (
    (permissions.includes('r') ? 4 : 0) |
    (permissions.includes('w') ? 2 : 0) |
    (permissions.includes('x') || (permissions.includes('X') && searchable) ? 1 : 0)
  )
}

function clearedBy(classes: readonly Who[], isDirectory: boolean): number {
  let mask = 0
  for (const who of classes) mask |= 7 << shifts[who]
  // With `=`, chmod clears the set-id bits of a file but preserves those of a directory.
  if (!isDirectory) mask |= (classes.includes('u') ? 0o4000 : 0) | (classes.includes('g') ? 0o2000 : 0)
  return mask
}

/** Derives a parent directory's mode from a file mode: each read bit adds the search bit, and the owner gets full access. */
export function parentMode(spec: string): string {
  const bits = Number.parseInt(modeAfter(spec, undefined, true), 8)
  return (bits | ((bits & 0o444) >> 2) | 0o700).toString(8)
}
