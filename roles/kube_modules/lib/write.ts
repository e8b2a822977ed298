import { type Completed, outputText } from 'tsplay/kit'
import { type Client, objectWords, runKubectl } from './client.js'
import { isInvalid, type KubeObject } from './manifest.js'

/** How objects are written. */
export interface Strategy {
  readonly verb: 'apply' | 'create' | 'delete' | 'patch' | 'replace'
  /** With `apply`: the server merges. */
  readonly serverSide?: { readonly manager?: string | undefined; readonly force: boolean } | undefined
  /** With `patch`: the types to try, in this order. */
  readonly patchTypes?: readonly string[] | undefined
  /** With `delete`: options of kubectl. */
  readonly deleteOptions?: readonly string[]
  /** Unknown fields are a warning instead of an error. */
  readonly lenient?: boolean
}

export interface Write {
  readonly object: KubeObject
  readonly strategy: Strategy
}

/** Consecutive writes that one kubectl can do. */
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

/** Sends one batch of `batchesOf`. Any exit code is returned. */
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

/** The next type is tried only if the server rejects this one: after a timeout, `merge` would replace lists that were to be merged. */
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
