import type { Diagnostic, Report } from '../errors.js'

/** The cached results for one owner. Most keys have no diagnostics, and get no entry in `reports`. */
interface MemoTable<K, R> {
  readonly results: Map<K, R>
  readonly reports: Map<K, readonly Diagnostic[]>
}

/**
 * Memoizes a function that also reports diagnostics, so later callers get the same result and the same diagnostics. This matters
 * because many plays use the same roles, and loading roles dominates startup. Entries live as long as the key's owner, its file.
 * Using one weak reference per file instead of per key avoids garbage collection that would cost more than the work saved.
 */
export function reportingMemo<K extends object, R>(
  ownerOf: (key: K) => object,
): (key: K, report: Report, work: (report: Report) => R) => R {
  const owners = new WeakMap<object, MemoTable<K, R>>()
  const tableFor = (owner: object): MemoTable<K, R> =>
    owners.getOrInsertComputed(owner, () => ({ results: new Map(), reports: new Map() }))
  return (key, report, work) => {
    const { results, reports } = tableFor(ownerOf(key))
    if (results.has(key)) {
      for (const diagnostic of reports.get(key) ?? []) report(diagnostic)
      return results.get(key)!
    }
    const diagnostics: Diagnostic[] = []
    const result = work((diagnostic) => {
      diagnostics.push(diagnostic)
      report(diagnostic)
    })
    results.set(key, result)
    if (diagnostics.length > 0) reports.set(key, diagnostics)
    return result
  }
}
