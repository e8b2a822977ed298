import { matchesGlob } from '../../../glob.js'
import { ModuleFailure } from '../../kit/module.js'
import { type Entry, type Manifest, normalizePath } from './manifest.js'

/** The archive entries to extract, and the number of leading path components to strip. */
export interface Selection {
  readonly include: readonly string[]
  readonly exclude: readonly string[]
  readonly strip: number
}

/** The tar options that are safe to pass on: they do not change names or locations, and run no programs. */
const passthroughOptions =
  /^(-[pmo]|--(no-)?same-(owner|permissions)|--preserve-permissions|--numeric-owner|--touch|--(no-)?(xattrs|acls|selinux)|--warning=[a-z-]+)$/

const stripOption = /^--strip(?:-components)?=(\d{1,3})$/

const optionWithValue = /^--(?:strip(?:-components)?|exclude|add-file)$/

/** Splits `extra_opts` into member filters, options for tar, and unsupported options. */
export function readOptions(words: readonly string[]): Selection & { passed: string[]; unknown: string[] } {
  const found = { strip: 0, include: [] as string[], exclude: [] as string[] }
  const [passed, unknown] = [[] as string[], [] as string[]]
  for (let at = 0; at < words.length; at++) {
    const word = optionWithValue.test(words[at]!) ? `${words[at]}=${words[++at] ?? ''}` : words[at]!
    const [, strip] = stripOption.exec(word) ?? []
    const [, excluded] = /^--exclude=(.+)$/.exec(word) ?? []
    const [, member] = /^(?:--add-file=|(?!-))(.+)$/.exec(word) ?? []
    if (strip !== undefined) found.strip = Number(strip)
    else if (excluded !== undefined) found.exclude.push(excluded)
    else if (member !== undefined) found.include.push(member)
    else if (passthroughOptions.test(word)) passed.push(word)
    // --wildcards is ignored, because names are always treated as patterns.
    else if (word !== '--wildcards') unknown.push(word)
  }
  return { ...found, passed, unknown }
}

/** Applies `--strip-components` to a name. As in tar, the `.` of `./a` is a component. */
const stripComponents = (raw: string, strip: number): string =>
  normalizePath(raw.replace(/\/+$/, '').split(/\/+/).slice(strip).join('/'))

/**
 * Returns whether an entry is selected. As in tar, a pattern that matches a directory also matches its content.
 * @param raw the entry's name in the archive
 */
export function isSelected(raw: string, { include, exclude, strip }: Selection): boolean {
  if (stripComponents(raw, strip) === '') return false
  const parts = normalizePath(raw).split('/')
  const prefixes = parts.map((_, at) => parts.slice(0, at + 1).join('/'))
  // Unlike include patterns, exclude patterns are not anchored: `*.md` matches in every directory.
  const suffixes = prefixes.flatMap((name) => name.split('/').map((_, at, all) => all.slice(at).join('/')))
  const matchesAny = (patterns: readonly string[], names: readonly string[]) =>
    patterns.some((pattern) => names.some((name) => matchesGlob(normalizePath(pattern), name)))
  return (include.length === 0 || matchesAny(include, prefixes)) && !matchesAny(exclude, suffixes)
}

/** Returns the manifest of the selected entries, with their paths after extraction. */
export function selectEntries(manifest: Manifest, selection: Selection, isAnsible: boolean): Manifest {
  const { strip } = selection
  // tar needs each name as it is stored, also with `./`.
  const isStored = (name: string) =>
    manifest.entries.some(({ raw, stored }) => !stored || `${raw}/`.startsWith(name.replace(/\/*$/, '/')))
  const unknown = selection.include.find((name) => isAnsible && !/[*?[]/.test(name) && !isStored(name))
  if (unknown) throw new ModuleFailure(`the archive has no entry ${unknown}`)
  const entries = manifest.entries
    .filter(({ raw }) => isSelected(raw, selection))
    .map((entry): Entry => ({ ...entry, path: stripComponents(entry.raw, strip) }))
  const hasTop = manifest.entries.some(({ kind, raw }) =>
    isAnsible
      ? (strip === 0 ? raw.startsWith('./') : stripComponents(raw, strip) === '') &&
        isSelected(raw, { ...selection, strip: 0 })
      : raw.startsWith('./') || (kind === 'directory' && stripComponents(raw, strip) === ''),
  )
  const hasDot = isAnsible && manifest.hasDot && selection.include.length === 0
  // Ansible also sets the attributes of the first directory of each name.
  const tops = new Set(
    isAnsible
      ? entries.filter(({ raw }) => strip > 0 || !raw.startsWith('./')).map(({ path }) => path.split('/')[0]!)
      : [],
  )
  for (const { path } of entries) tops.delete(path)
  return { ...manifest, entries, tops: [...(hasTop || hasDot ? ['.'] : []), ...tops] }
}
