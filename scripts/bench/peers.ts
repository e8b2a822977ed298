import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { runAnyway, runProcess } from './process.js'

/** The tools that tsplay is compared with, as PyPI names them. */
const versions = { 'ansible-core': '2.19.11', mitogen: '0.3.54', pyinfra: '3.10.0' } as const

/** A virtual environment of Python. It stays for the next benchmark. */
const folder = resolve(import.meta.dirname, '../../node_modules/.cache/tsplay-peers')

export const peerProgram = (name: string): string => join(folder, 'bin', name)

/** The name and version for a row of a table. */
export const peerTitle = (name: keyof typeof versions): string => `${name} ${versions[name]}`

/** Installs what is missing. @throws Error without Python 3.11 and its module venv, or without PyPI */
export async function installPeers(): Promise<void> {
  if (!existsSync(peerProgram('pip'))) {
    const check = 'python3 -c "import ensurepip, sys; sys.exit(sys.version_info < (3, 11))"'
    if ((await runAnyway(['sh', '-c', check])).code !== 0)
      throw new Error('Ansible needs Python 3.11 or newer with venv: apt-get install python3-venv')
    await runProcess(['python3', '-m', 'venv', folder])
  }
  const pinned = Object.entries(versions).map(([name, version]) => `${name}==${version}`)
  await runProcess([peerProgram('pip'), 'install', '--quiet', ...pinned])
}
