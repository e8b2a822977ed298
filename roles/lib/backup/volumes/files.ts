import { createHash } from 'node:crypto'
import { createWriteStream } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { type ApplyHost, ModuleFailure } from 'tsplay'
import { createReadStream, readFileSync } from 'tsplay/kit'
import { prepareCopy } from '../../volumes/copy/copy.js'
import { type End, inputOf, pipe, runOn, type Watcher } from '../../volumes/copy/pipe.js'
import { applyChanges, flush, receiveAll, receiveFile } from '../../volumes/copy/scripts.js'
import { valuesOf } from '../../volumes/copy/shell.js'
import type { Directory } from '../../volumes/provisioned.js'
import { archives } from './catalog.js'

/** A failure of the controller's disk fails one volume, and not the run. */
export function failOnDisk(error: unknown): never {
  throw error instanceof Error && ('syscall' in error || error.name === 'InputError')
    ? new ModuleFailure(error.message)
    : error
}

/** Streams between two ends, and returns the SHA-256 of the content. */
async function pipeWithSum(sender: End, receiver: End, watchers: readonly Watcher[]): Promise<string> {
  const hash = createHash('sha256')
  await pipe(sender, receiver, ...watchers, (chunk) => hash.update(chunk)).catch(failOnDisk)
  return hash.digest('hex')
}

/** Writes a new file that only its owner can read, and returns its line of SHA256SUMS. @throws ModuleFailure */
export async function download(
  sender: End,
  directory: string,
  name: string,
  ...watchers: Watcher[]
): Promise<string> {
  const options = { flags: 'wx', mode: 0o600, flush: true, highWaterMark: 1024 ** 2 }
  const receiver: End = (stream) => pipeline(stream, createWriteStream(join(directory, name), options))
  return `${await pipeWithSum(sender, receiver, watchers)}  ${name}\n`
}

/** Unpacks the copy of a backup into the work directory of a volume, and verifies it. @throws ModuleFailure */
export async function unpackCopy(
  from: string,
  target: ApplyHost,
  directory: Directory,
  progress: Watcher,
): Promise<void> {
  const { work } = valuesOf(directory)
  const sums = await Promise.try(() => readFileSync(join(from, 'SHA256SUMS'), 'utf8')).catch(failOnDisk)
  const steps = [
    [archives.all, receiveAll({ work })],
    [archives.names, receiveFile({ work, name: 'names' })],
    [archives.changes, applyChanges({ work })],
  ] as const
  await prepareCopy(target, directory)
  for (const [name, script] of steps) {
    const sender: End = (stream) =>
      pipeline(createReadStream(join(from, name), { highWaterMark: 1024 ** 2 }), stream)
    const sum = await pipeWithSum(sender, inputOf(target, script), [progress])
    if (!sums.includes(`${sum}  ${name}`))
      throw new ModuleFailure(`${join(from, name)} is damaged: it does not match its checksum`)
  }
  await runOn(target, flush({ work }), 'write the copy')
}
