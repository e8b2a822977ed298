import { cpSync, mkdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseLdd } from '../busybox.js'
import { runOrThrow } from '../run.js'
import { addBusybox, makeLayer, repository, writeImage } from './images.js'

const checkout = resolve(import.meta.dirname, '../../..')

/**
 * Builds the Containerfile's image without a container tool, by interpreting WORKDIR, COPY, USER and ENTRYPOINT. The local
 * Node.js and busybox replace FROM. The checkout's esbuild replaces `npm install`, since the bundle needs no other package.
 * @returns the name of the image
 */
export async function writeTsplayImage(archive: string, work: string): Promise<string> {
  const lines = readFileSync(join(checkout, 'Containerfile'), 'utf8').split('\n')
  const all = (word: string) =>
    lines.filter((line) => line.startsWith(`${word} `)).map((line) => line.split(' ').slice(1))
  const [workdir, user, entrypoint] = ['WORKDIR', 'USER', 'ENTRYPOINT'].map((word) => all(word)[0]![0]!)
  const [program] = JSON.parse(entrypoint!) as [string]
  const layer = await makeLayer(work, async (root) => {
    const copy = (source: string, path: string) =>
      cpSync(realpathSync(source), join(root, path), { recursive: true })
    await addBusybox(root)
    mkdirSync(join(root, 'usr/bin'), { recursive: true })
    symlinkSync('/bin/env', join(root, 'usr/bin/env'))
    copy(process.execPath, 'usr/local/bin/node')
    for (const library of parseLdd(await runOrThrow('ldd', [process.execPath]))) copy(library, library)
    const packages = ['esbuild', '@esbuild'].map((name) => Array(2).fill(`node_modules/${name}`))
    for (const [source, path] of [...all('COPY'), ...packages])
      copy(join(checkout, source), join(workdir!, path))
    symlinkSync(join(workdir!, 'dist/runner/cli.cjs'), join(root, 'usr/local/bin', program))
  })
  await writeImage(archive, 'tsplay:lab', [layer], program, user)
  return `${repository}/tsplay:lab`
}
