import type { ApplyHost, Change, Module, ResultFields } from './module.js'
import { FileChanged } from './outcome.js'

/** The retry limit, in case another process keeps modifying the file. */
const maxAttempts = 100

/** The most recently queued edit for each host and file. */
type Edits = Map<string, Promise<unknown>>
const createEdits = (): Edits => new Map()

/**
 * Wraps a module that edits part of a file. With `delegate_to`, several hosts can edit the same file, and all of them probe it
 * before the first one writes. The edits are therefore serialized. An edit that waited or finds the file changed probes again.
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
      if (!(error instanceof FileChanged) || attempt === maxAttempts) throw error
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
