/** The strings that Ansible accepts as booleans (`BOOLEANS_TRUE`, `BOOLEANS_FALSE`). Matching ignores case. */
const booleans: ReadonlyMap<string, boolean> = new Map([
  ...['yes', 'on', 'true', 'y', 't', '1'].map((word) => [word, true] as const),
  ...['no', 'off', 'false', 'n', 'f', '0'].map((word) => [word, false] as const),
])

/** Converts a boolean, 1, 0 or one of Ansible's boolean strings to a boolean. Returns undefined for any other value. */
export function booleanOf(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value
  if (typeof value !== 'string' && typeof value !== 'number') return undefined
  return booleans.get(String(value).trim().toLowerCase())
}
