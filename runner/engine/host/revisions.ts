// Revision counters for the state that variables are computed from. Only host.ts changes that state, and it reports each
// change here. Runs in one process share the counters, which is safe: a change in another run only costs a revalidation.

let revision = 0
let variableRevision = 0
const revisionByName = new Map<string, number>()

export const currentRevision = (): number => revision

/** Records that a variable was set on some host. Without a name, records that any variable may have changed. */
export function noteChange(name?: string): void {
  if (name === undefined) variableRevision = ++revision
  else revisionByName.set(name, ++revision)
}

/** Whether these variables are unchanged on all hosts since the given revision. */
export function isUnchangedSince(since: number, names: Iterable<string> = []): boolean {
  if (variableRevision > since) return false
  for (const name of names) if ((revisionByName.get(name) ?? 0) > since) return false
  return true
}
