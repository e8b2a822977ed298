import { isAnsibleTask } from '../../kit/ansible-task.js'
/** The desired state of an authorized_keys file. */
export interface KeySpec {
  /** The keys, one per line. */
  readonly key: string
  readonly state: 'present' | 'absent'
  readonly exclusive: boolean
  readonly key_options?: string | undefined
  readonly comment?: string | undefined
}

interface KeyLine {
  readonly options: string
  /** The key type and key data. */
  readonly id: string
  readonly comment: string
}

const keyPattern =
  /(?:^|\s)((?:ssh-(?:rsa|dss|ed25519)|ecdsa-sha2-nistp(?:256|384|521)|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\.com)(?:-cert-v01@openssh\.com)?)\s+([A-Za-z0-9+/]+=*)(?:\s+(.*))?$/

/** Parses a line of authorized_keys. Returns undefined for comments and lines without a key. */
function readKey(line: string): KeyLine | undefined {
  if (/^\s*(#|$)/.test(line)) return undefined
  // Mask quoted strings while searching for the key, because options may contain spaces or even a key type name.
  const masked = line.replace(/"(?:[^"\\]|\\.)*"/g, (quoted) => '"'.repeat(quoted.length))
  const match = keyPattern.exec(masked)
  if (!match) return undefined
  const start = match.index + (match[0].length - match[0].trimStart().length)
  const options = line.slice(0, start).trim()
  const [type, blob, ...comment] = line.slice(start).trim().split(/\s+/)
  return { options, id: `${type} ${blob}`, comment: comment.join(' ') }
}

/** Returns the identity of the key in a line: its type and data. */
export const keyId = (line: string): string | undefined => readKey(line)?.id

const lineOf = ({ options, id, comment }: KeyLine) =>
  [options, id, comment].filter((part) => part !== '').join(' ')

/** Adds or removes the keys and returns the new lines. Only `exclusive` removes comments and keys of unknown types. */
export function mergeKeys(spec: KeySpec, lines: readonly string[]): readonly string[] {
  const wanted = spec.key.split('\n').flatMap((line) => {
    const key = readKey(line)
    return key
      ? [{ ...key, options: spec.key_options ?? key.options, comment: spec.comment ?? key.comment }]
      : []
  })
  const ids = new Set(wanted.map(({ id }) => id))
  if (isAnsibleTask(spec)) return replaceKeys(spec, wanted, lines)
  if (spec.state === 'absent') return lines.filter((line) => !ids.has(keyId(line) ?? ''))
  const seen = new Set<string>()
  const kept = lines.flatMap((line) => {
    const current = readKey(line)
    const want = wanted.find(({ id }) => id === current?.id)
    if (!current || !want) return spec.exclusive ? [] : [line]
    if (seen.has(current.id)) return []
    seen.add(current.id)
    const options = spec.key_options ?? (want.options || current.options)
    const comment = spec.comment ?? (want.comment || current.comment)
    return options === current.options && comment === current.comment
      ? [line]
      : [lineOf({ ...current, options, comment })]
  })
  const added = wanted.filter(({ id }, at) => !seen.has(id) && wanted.findIndex((w) => w.id === id) === at)
  return [...kept, ...added.map(lineOf)]
}

/**
 * Edits the keys as Ansible does: a key with other options or another comment is removed, and added again at the end. After a
 * change, all keys have the same form, and only the last of repeated keys and lines stays.
 */
function replaceKeys(spec: KeySpec, wanted: readonly KeyLine[], lines: readonly string[]): readonly string[] {
  // Ansible also writes the space before an empty comment.
  const format = (key: KeyLine) => lineOf(key) + (key.comment ? '' : ' ')
  const entries = new Map(
    lines.map((line, rank) => {
      const key = readKey(line)
      return [key?.id ?? line, { rank, line: key ? format(key) : line }]
    }),
  )
  const { size } = entries
  let isChanged = false
  for (const [at, key] of wanted.entries()) {
    if (entries.get(key.id)?.line === (spec.state === 'absent' ? undefined : format(key))) continue
    isChanged = true
    entries.delete(key.id)
    if (spec.state === 'present') entries.set(key.id, { rank: size + at, line: format(key) })
  }
  const removesOthers = spec.exclusive && spec.state === 'present'
  const kept = [...entries].filter(([id]) => !removesOthers || wanted.some((key) => key.id === id))
  if (!isChanged && kept.length === size) return lines
  return kept.sort(([, a], [, b]) => a.rank - b.rank).map(([, { line }]) => line)
}
