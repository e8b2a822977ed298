import { matchesGlob } from '../../../glob.js'
import { type Entry, type Manifest, plainPath } from './manifest.js'

/** Which entries of an archive are meant, and how many folders their names lose at the front. */
export interface Selection {
  readonly include: readonly string[]
  readonly exclude: readonly string[]
  readonly strip: number
}

/** Options of tar that change what is set on files, but neither names nor places, and run nothing. */
const plainOptions =
  /^(-[pmo]|--(no-)?same-(owner|permissions)|--preserve-permissions|--numeric-owner|--touch|--(no-)?(xattrs|acls|selinux)|--warning=[a-z-]+)$/

const stripOption = /^--strip(?:-components)?=(\d{1,3})$/

/** Whether an option may be given to tar. */
export const isKnownOption = (option: string): boolean =>
  plainOptions.test(option) || stripOption.test(option)

/** What `--strip-components` among the options says, and those that tar itself shall get. */
export function readOptions(options: readonly string[]): { strip: number; passed: readonly string[] } {
  const strip = options.map((option) => stripOption.exec(option)?.[1]).findLast((one) => one !== undefined)
  return { strip: Number(strip ?? 0), passed: options.filter((option) => !stripOption.test(option)) }
}

/** A name without the directories that `--strip-components` takes away: for tar, the `.` of `./a` is one of them. */
const stripped = (raw: string, strip: number): string =>
  plainPath(raw.replace(/\/+$/, '').split(/\/+/).slice(strip).join('/'))

/**
 * Whether an entry is meant: as tar has it, a pattern stands for what is below it, too.
 * @param raw its name in the archive
 */
export function isMeant(raw: string, { include, exclude, strip }: Selection): boolean {
  if (stripped(raw, strip) === '') return false
  const parts = plainPath(raw).split('/')
  const above = parts.map((_, at) => parts.slice(0, at + 1).join('/'))
  // Unlike what is included, what is excluded need not begin at the front: `*.md` is meant in every folder.
  const tails = above.flatMap((name) => name.split('/').map((_, at, all) => all.slice(at).join('/')))
  const some = (patterns: readonly string[], names: readonly string[]) =>
    patterns.some((pattern) => names.some((name) => matchesGlob(plainPath(pattern), name)))
  return (include.length === 0 || some(include, above)) && !some(exclude, tails)
}

/** What unpacking will bring, by the names that it will have. */
export function selectEntries(manifest: Manifest, selection: Selection): Manifest {
  const { strip } = selection
  const entries = manifest.entries
    .filter(({ raw }) => isMeant(raw, selection))
    .map((entry): Entry => ({ ...entry, path: stripped(entry.raw, strip) }))
  const namesTop = manifest.entries.some(
    ({ kind, raw }) => raw.startsWith('./') || (kind === 'directory' && stripped(raw, strip) === ''),
  )
  return { ...manifest, entries, namesTop }
}
