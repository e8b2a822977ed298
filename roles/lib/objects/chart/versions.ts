import { parseYamlStream, versionCompare } from 'tsplay/kit'

export const isExactVersion = (version = ''): boolean => /^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/.test(version)

/** Whether Helm takes a version for the wanted one. The `v` and the build are optional. */
export function isSameVersion(wanted: string, version: string): boolean {
  const [first, second] = [wanted.replace(/^v/, ''), version.replace(/^v/, '')]
  return first === second || first === second.replace(/\+.*/, '')
}

const numbersOf = (version: string): number[] =>
  /^v?(\d+(?:\.\d+)*)/.exec(version)?.[1]?.split('.').map(Number) ?? []

/** Compares as many numbers as the bound has, so `1.2.3` equals `1.2`. */
const compare = (version: readonly number[], bound: readonly number[]): number =>
  bound.map((number, at) => (version[at] ?? 0) - number).find(Boolean) ?? 0

/** Whether a version precedes another. A prerelease precedes its release. */
export function isEarlierVersion(version: string, other: string): boolean {
  if (!isExactVersion(version) || !isExactVersion(other)) return false
  // Helm ignores the build. `versionCompare` refuses underscores.
  const [own, others] = [version, other].map((each) => each.replace(/-?\+.*/, '').replaceAll('_', '-'))
  return versionCompare(own, others) < 0
}

const term = /(\^|~>?|[<>!]?=?)\s*(v?[\dxX*][\d.xX*]*)/g

function satisfies(version: readonly number[], operator: string, bound: readonly number[]): boolean {
  const order = compare(version, bound)
  if (operator === '!=') return order !== 0
  if (/^[~^]/.test(operator)) {
    const fixed = operator === '^' ? bound.findIndex(Boolean) + 1 || bound.length : 2
    return order >= 0 && compare(version, bound.slice(0, fixed)) === 0
  }
  return (operator || '=').includes('<=>'[Math.sign(order) + 1]!)
}

/** Returns the version that Helm would choose, null if there is none, and undefined for a range with prereleases. */
export function chooseVersion(versions: readonly string[], wanted = ''): string | null | undefined {
  if (versions.includes(wanted)) return wanted
  if (isExactVersion(wanted)) return versions.find((version) => isSameVersion(wanted, version)) ?? null
  const range = wanted.replace(/(\S+) +- +(\S+)/g, '>=$1 <=$2')
  if (/[^\s,|]/.test(range.replace(term, ''))) return undefined
  const fits = (version: string): boolean =>
    range
      .split('||')
      .some((terms) =>
        [...terms.matchAll(term)].every(([, operator, bound]) =>
          satisfies(numbersOf(version), operator!, numbersOf(bound!)),
        ),
      )
  const stable = versions.filter((version) => /^v?[\d.]+(\+|$)/.test(version))
  return stable.filter(fits).sort((a, b) => compare(numbersOf(b), numbersOf(a)))[0] ?? null
}

/** Whether a version or a range can only lead below the installed version. */
export function isDowngrade(wanted: string, installed: string): boolean {
  if (isExactVersion(wanted)) return isEarlierVersion(wanted, installed)
  const bounds = [...wanted.matchAll(term)].map(([, , bound]) => numbersOf(bound!))
  const numbers = numbersOf(installed)
  const excludesIt = chooseVersion([numbers.join('.')], wanted) === null
  const allowsLatest = chooseVersion([`${Number.MAX_SAFE_INTEGER}.0.0`], wanted) !== null
  return excludesIt && !allowsLatest && bounds.every((bound) => compare(numbers, bound) >= 0)
}

export interface IndexEntry {
  readonly version: string
  readonly urls?: readonly string[]
}

/** An index can have tens of megabytes. In Helm's own layout, this keeps only the versions and URLs of one chart. */
function shortened(index: string, chart: string): string {
  let [isWanted, key] = [false, '']
  const lines = index.split(/\r?\n/).flatMap((line) => {
    const [, name] = /^ {2}["']?(\w[^\s"':]*)["']?:/.exec(line) ?? []
    if (name !== undefined || /^\S/.test(line)) isWanted = name === chart
    if (name !== undefined) return `  ${name}:`
    if (!isWanted) return []
    key = /^ {2}[ -] (\w+):/.exec(line)?.[1] ?? key
    if (key === 'version' || key === 'urls') return line
    return line.startsWith('  - ') ? '  -' : []
  })
  return ['entries:', ...lines].join('\n')
}

/** Returns the charts of a repository's index, and the versions of one. @throws Error */
export function readIndex(text: string, chart: string): { names: string[]; entries: readonly IndexEntry[] } {
  const yaml = /^entries:\s*\n {2}\S+:\s*\n {2}- \w+:/m.test(text) ? shortened(text, chart) : text
  const { entries } = Object(
    /^\s*\{\s*"/.test(text)
      ? JSON.parse(text)
      : parseYamlStream('index.yaml', yaml, (scalar) => scalar)[0]?.value,
  )
  if (!entries) throw new Error('it is not the index of a repository')
  return { names: Object.keys(entries), entries: Array.isArray(entries[chart]) ? entries[chart] : [] }
}
