import type { ApplyHost, Change, Module, ResultFields } from './module.js'
import { FileChanged } from './outcome.js'

/** A file that is always another than the one before is written by somebody who does not stop. */
const mostAttempts = 100

/** The last edit that is under way, by host and file. */
type Edits = Map<string, Promise<unknown>>
const createEdits = (): Edits => new Map()

/**
 * For modules that change a part of a file. Several hosts may do so on one host, by `delegate_to`, and all of them look at it
 * before the first one writes. So they take turns, and who had to wait, or finds another file than it has read, looks again.
 */
export function editsSharedFile<A, S, C>(module: Module<A, S, C>): Module<A, S, C> {
  const applyAgain = async (host: ApplyHost, args: A, attempt: number): Promise<ResultFields> => {
    const state = await module.probe(host, args)
    const change = module.diff(args, state)
    return change ? attempted(host, args, change, attempt) : (module.result?.(args, state) ?? {})
  }
  const attempted = async (
    host: ApplyHost,
    args: A,
    change: Change<C>,
    attempt = 1,
  ): Promise<ResultFields> => {
    try {
      return await module.apply(host, args, change)
    } catch (error) {
      if (!(error instanceof FileChanged) || attempt === mostAttempts) throw error
      return applyAgain(host, args, attempt + 1)
    }
  }
  return {
    ...module,
    apply(host, args, change) {
      const file = change.provides?.find((resource) => resource.startsWith('file:')) ?? module.name
      const edits = host.store?.get(createEdits) ?? createEdits()
      return inTurn(edits, `${host.name} ${file}`, (waited) =>
        waited ? applyAgain(host, args, 1) : attempted(host, args, change),
      )
    },
  }
}

async function inTurn<T>(edits: Edits, key: string, work: (waited: boolean) => Promise<T>): Promise<T> {
  const before = edits.get(key)
  const own = before ? before.then(() => work(true)) : work(false)
  const over = own.then(
    () => undefined,
    () => undefined,
  )
  edits.set(key, over)
  try {
    return await own
  } finally {
    if (edits.get(key) === over) edits.delete(key)
  }
}
