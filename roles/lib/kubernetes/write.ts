import { type Completed, outputText } from 'tsplay/kit'
import { type Client, objectWords, runKubectl } from './client.js'
import { isInvalid, type KubeObject } from './manifest.js'

/** The kubectl verb and options used to write objects. */
export interface Strategy {
  readonly verb: 'apply' | 'create' | 'delete' | 'patch' | 'replace'
  /** Enables server-side apply. Only used by `apply`. */
  readonly serverSide?: { readonly manager?: string | undefined; readonly force: boolean } | undefined
  /** The patch types to try, in order. Only used by `patch`. */
  readonly patchTypes?: readonly string[] | undefined
  /** Extra kubectl options. Only used by `delete`. */
  readonly deleteOptions?: readonly string[]
  /** Whether unknown fields cause a warning instead of an error. */
  readonly lenient?: boolean
}

export interface Write {
  readonly object: KubeObject
  readonly strategy: Strategy
}

/** Groups consecutive writes that can share one kubectl call. */
export function batchesOf<T extends Write>(writes: readonly T[]): T[][] {
  const batches: T[][] = []
  for (const write of writes) {
    const last = batches.at(-1)
    if (last?.[0]?.strategy === write.strategy && ['apply', 'delete'].includes(write.strategy.verb))
      last.push(write)
    else batches.push([write])
  }
  return batches
}

/** Sends one batch from `batchesOf`. Does not throw on a non-zero exit code. */
export function send(
  client: Client,
  batch: readonly Write[],
  options: readonly string[] = [],
): Promise<Completed> {
  const {
    verb,
    serverSide,
    patchTypes = ['strategic', 'merge'],
    lenient,
    deleteOptions = [],
  } = batch[0]!.strategy
  const objects = batch.map(({ object }) => object)
  if (verb === 'patch') return patch(client, objects[0]!, patchTypes, options)
  const flags = [
    verb === 'delete' && '--ignore-not-found=true',
    lenient && '--validate=warn',
    serverSide && '--server-side',
    serverSide?.force && '--force-conflicts',
    serverSide?.manager && `--field-manager=${serverSide.manager}`,
  ].filter((flag) => typeof flag === 'string')
  return runKubectl(client, [verb, '-f', '-', ...flags, ...deleteOptions, ...options], objects)
}

/**
 * Patches an object. Falls back to the next patch type only if the server rejects the current one. Falling back to `merge`
 * after a timeout would replace lists that should be merged.
 */
async function patch(
  client: Client,
  object: KubeObject,
  [type, ...others]: readonly string[],
  options: readonly string[],
): Promise<Completed> {
  const words = ['patch', ...objectWords(object), `--type=${type}`, '--patch-file=/dev/stdin', ...options]
  const completed = await runKubectl(client, words, [object])
  if (completed.code === 0 || others.length === 0) return completed
  const stderr = outputText(completed.stderr)
  const rejected = isInvalid(stderr) || /is not supported by|UnsupportedMediaType|merge key/.test(stderr)
  return rejected ? patch(client, object, others, options) : completed
}
