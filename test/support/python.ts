import { cpSync, existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { temporaryFolder } from './playbook.js'

const installed = resolve(import.meta.dirname, '../../.lab-ansible')

/** `sh scripts/setup-ansible.sh` installs it; CI stops if that fails. */
export const hasAnsible = existsSync(join(installed, 'installed'))
export const ansibleBin = join(installed, 'bin')

/** For this test, tsplay finds the `ansible-playbook` of this directory in PATH. */
export function useAnsible(bin = ansibleBin): void {
  vi.stubEnv('TSPLAY_ANSIBLE_PLAYBOOK', '')
  vi.stubEnv('PATH', `${bin}:${process.env.PATH}`)
  onTestFinished(() => void vi.unstubAllEnvs())
}

/** A copy of python-project/, or of these parts of it, with further files. */
export function pythonProject(
  parts: readonly string[],
  files: Readonly<Record<string, string>> = {},
): string {
  const dir = temporaryFolder(files)
  for (const part of parts)
    cpSync(join(import.meta.dirname, 'python-project', part), join(dir, part), { recursive: true })
  return dir
}
