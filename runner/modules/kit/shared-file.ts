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
  const reprobeAndApply = async (host: ApplyHost, args: A, attempt: number): Promise<ResultFields> => {
    const state = await module.probe(host, args)
    const change = module.diff(args, state)
    return change ? applyWithRetry(host, args, change, attempt) : (module.result?.(args, state) ?? {})
  }
  const applyWithRetry = async (
    host: ApplyHost,
    args: A,
    change: Change<C>,
    attempt = 1,
  ): Promise<ResultFields> => {
    try {
      return await module.apply(host, args, change)
    } catch (error) {
      if (!(error instanceof FileChanged) || attempt === maxAttempts) throw error
      return reprobeAndApply(host, args, attempt + 1)
    }
  }
  return {
    ...module,
    apply(host, args, change) {
      const file = change.provides?.find((resource) => resource.startsWith('file:')) ?? module.name
      const edits = host.store?.get(createEdits) ?? createEdits()
      return runSerialized(edits, `${host.name} ${file}`, (waited) =>
        waited ? reprobeAndApply(host, args, 1) : applyWithRetry(host, args, change),
      )
    },
  }
}

async function runSerialized<T>(
  edits: Edits,
  key: string,
  work: (waited: boolean) => Promise<T>,
): Promise<T> {
  const before = edits.get(key)
  const result = before ? before.then(() => work(true)) : work(false)
  const settled = result.then(
    () => undefined,
    () => undefined,
  )
  edits.set(key, settled)
  try {
    return await result
  } finally {
    if (edits.get(key) === settled) edits.delete(key)
  }
}
