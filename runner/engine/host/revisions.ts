// Revisions of the state that variables are computed from. Only host.ts changes that state, and it reports each change here.
// Runs in one process share the counter: a change in another run costs one comparison, and is never wrong.

let revision = 0
let anyVariable = 0
const byName = new Map<string, number>()

export const currentRevision = (): number => revision

/** A task has set this variable on some host. Without a name, any variable may have changed. */
export function noteChange(name?: string): void {
  if (name === undefined) anyVariable = ++revision
  else byName.set(name, ++revision)
}

/** Whether none of these variables has changed on any host since that revision. */
export function isUnchangedSince(since: number, names: Iterable<string> = []): boolean {
  if (anyVariable > since) return false
  for (const name of names) if ((byName.get(name) ?? 0) > since) return false
  return true
}
