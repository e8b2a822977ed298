import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { cacheFolder } from './cache.js'
import { runProcess, runUnchecked } from './process.js'

/** The tools that tsplay is compared with, by PyPI package name. */
const versions = { 'ansible-core': '2.22.1', mitogen: '0.3.54', pyinfra: '3.10.0' } as const

export type PeerName = keyof typeof versions
export const peerNames = Object.keys(versions) as PeerName[]

/** A Python virtual environment, reused across benchmark runs. */
const folder = join(cacheFolder, 'peers')

export const peerProgram = (name: string): string => join(folder, 'bin', name)

/** Returns the name and version of a tool, for a table row. */
export const peerTitle = (name: PeerName): string => `${name} ${versions[name]}`

/** Installs the tools if needed. @throws Error if Python 3.15 with venv is missing, or PyPI is unreachable */
export async function installPeers(): Promise<void> {
  if (!existsSync(peerProgram('pip'))) {
    const check = 'python3 -c "import ensurepip, sys; sys.exit(sys.version_info < (3, 15))"'
    if ((await runUnchecked(['sh', '-c', check])).code !== 0)
      throw new Error('python3 must be Python 3.15 with venv: see .python-version')
    await runProcess(['python3', '-m', 'venv', folder])
  }
  const pinned = Object.entries(versions).map(([name, version]) => `${name}==${version}`)
  await runProcess([peerProgram('pip'), 'install', '--quiet', ...pinned])
}
