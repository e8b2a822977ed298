import { randomUUID } from 'node:crypto'
import { type ApplyHost, ModuleFailure } from 'tsplay'
import type { Directory } from '../provisioned.js'
import { allEnded, inputOf, outputOf, pipe, runOn, type Watcher } from './pipe.js'
import * as scripts from './scripts.js'
import { valuesOf } from './shell.js'

/** The copy of a directory from one node to another. */
export interface Route {
  readonly source: ApplyHost
  readonly target: ApplyHost
  readonly directory: Directory
  readonly progress: Watcher
}

/** Creates the empty directory of a copy. Returns the name of a file in its work directory that exists nowhere else. */
export async function prepareCopy(target: ApplyHost, directory: Directory): Promise<string> {
  const proof = randomUUID()
  await runOn(target, scripts.prepare({ ...valuesOf(directory), proof }), 'create the directory of the copy')
  return proof
}

/** Copies a directory that is in use, and notes which files have arrived as they are. @throws ModuleFailure */
export async function copyInUse({ source, target, directory, progress }: Route): Promise<void> {
  const { path, work } = valuesOf(directory)
  const proof = await prepareCopy(target, directory)
  if ((await source.run(scripts.lacksProof({ work, proof }))).code !== 0)
    throw new ModuleFailure(
      `${source.name} and ${target.name} share the disk of ${path}, so a copy would be the volume itself`,
    )
  await pipe(
    outputOf(source, scripts.sendAll({ path, work })),
    inputOf(target, scripts.receiveAll({ work })),
    progress,
  )
  await allEnded([
    runOn(source, scripts.sumAll({ top: path, work }), 'compute checksums'),
    runOn(target, scripts.sumAll({ top: `${work}/data`, work }), 'compute checksums'),
    // The last sync is then short.
    runOn(target, { ...scripts.flush({ work }), independent: true }, 'write the copy'),
  ])
  await pipe(
    outputOf(target, scripts.sendFile({ work, name: 'sums' })),
    inputOf(source, scripts.noteVerified({ work })),
  )
}

/** Copies what has changed since `copyInUse`, and compares it. Nothing may write to the directory. @throws ModuleFailure */
export async function copyChanges({ source, target, directory, progress }: Route): Promise<void> {
  const { path, work } = valuesOf(directory)
  await pipe(
    outputOf(source, scripts.sendLists({ path, work })),
    inputOf(target, scripts.receiveLists({ work })),
  )
  await pipe(
    outputOf(source, scripts.sendChanges({ path, work })),
    inputOf(target, scripts.applyChanges({ work })),
    progress,
  )
  const digests = await allEnded([
    runOn(source, scripts.digest({ top: path, work }), 'verify the volume'),
    runOn(target, scripts.digest({ top: `${work}/data`, work }), 'verify the copy'),
  ])
  const [original, copy] = digests.map((text) => text.split('\n'))
  if (original![0] !== copy![0])
    throw new ModuleFailure(
      `the copy of ${path} on ${target.name} has other times, modes, owners or links. Its file system may not keep them, or a file has a hard link outside the volume`,
    )
  if (original![1] !== copy![1])
    throw new ModuleFailure(`the copy of ${path} on ${target.name} has another content`)
}
