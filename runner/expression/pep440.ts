/** A version of a Python package, as PEP 440 orders them. */
interface Version {
  readonly epoch: number
  readonly release: readonly number[]
  /** Before the release: a, b or rc with its number; then after it. Infinity stands for none before, -1 for none after. */
  readonly pre: readonly [kind: number, number: number]
  readonly post: number
  readonly dev: number
  readonly local: string
}

const syntax =
  /^v?(?:(\d+)!)?(\d+(?:\.\d+)*)(?:[-_.]?(a|b|c|rc|alpha|beta|pre|preview)[-_.]?(\d*))?(?:(?:[-_.]?(?:post|rev|r)[-_.]?(\d*))|-(\d+))?(?:[-_.]?(dev)[-_.]?(\d*))?(?:\+([a-z0-9]+(?:[-_.][a-z0-9]+)*))?$/

const kinds: Readonly<Record<string, number>> = {
  a: 0,
  alpha: 0,
  b: 1,
  beta: 1,
  c: 2,
  rc: 2,
  pre: 2,
  preview: 2,
}
const none = Number.POSITIVE_INFINITY

function readVersion(text: string): Version | undefined {
  const found = syntax.exec(text.trim().toLowerCase())
  if (!found) return undefined
  const [, epoch, release = '', kind, number, post, shortPost, dev, devNumber, local = ''] = found
  const hasPost = post !== undefined || shortPost !== undefined
  // 1.0.dev1 comes before 1.0a1.
  const pre = kind !== undefined ? kinds[kind]! : dev !== undefined && !hasPost ? -1 : none
  return {
    epoch: Number(epoch ?? 0),
    release: release.split('.').map(Number),
    pre: [pre, Number(number || 0)],
    post: hasPost ? Number(post || shortPost || 0) : -1,
    dev: dev === undefined ? none : Number(devNumber || 0),
    local,
  }
}

function compare(one: Version, other: Version): number {
  const length = Math.max(one.release.length, other.release.length)
  const parts = (version: Version) => [
    version.epoch,
    ...Array.from({ length }, (_, at) => version.release[at] ?? 0),
    ...version.pre,
    version.post,
    version.dev,
  ]
  const others = parts(other)
  for (const [at, part] of parts(one).entries()) if (part !== others[at]) return part < others[at]! ? -1 : 1
  return 0
}

const isSamePrefix = (version: Version, prefix: Version) =>
  version.epoch === prefix.epoch && prefix.release.every((part, at) => part === (version.release[at] ?? 0))

/** Whether a version meets one rule, such as `>=1.2`; undefined where either cannot be read. */
function meets(version: Version, rule: string): boolean | undefined {
  const [, operator = '', text = ''] = /^(===|==|!=|<=|>=|~=|<|>)\s*(\S+)$/.exec(rule.trim()) ?? []
  const prefix = text.endsWith('.*')
  const wanted = readVersion(prefix ? text.slice(0, -2) : text)
  if (!wanted) return undefined
  const order = compare(version, wanted)
  const isSame = prefix
    ? isSamePrefix(version, wanted)
    : order === 0 && (wanted.local === '' || wanted.local === version.local)
  switch (operator) {
    case '==':
    case '===':
      return isSame
    case '!=':
      return !isSame
    case '<=':
      return order <= 0
    case '>=':
      return order >= 0
    case '<':
      return order < 0
    case '>':
      return order > 0
    case '~=':
      return order >= 0 && isSamePrefix(version, { ...wanted, release: wanted.release.slice(0, -1) })
    default:
      return undefined
  }
}

/** Whether a version meets all rules of a requirement, such as `>=1.2,<2`; undefined where that cannot be told. */
export function meetsAll(version: string, rules: string): boolean | undefined {
  const read = readVersion(version)
  const met = rules
    .split(',')
    .filter((rule) => rule.trim() !== '')
    .map((rule) => read && meets(read, rule))
  return met.includes(undefined) ? undefined : !met.includes(false)
}

/** Below zero if `a` is older; undefined if either is not a version. */
export function pep440Order(a: string, b: string): number | undefined {
  const [x, y] = [readVersion(a), readVersion(b)]
  return x && y && (compare(x, y) || x.local.localeCompare(y.local, 'en', { numeric: true }))
}
