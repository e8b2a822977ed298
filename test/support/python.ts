import { cpSync, existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { temporaryFolder } from './playbook.js'

const installed = resolve(import.meta.dirname, '../../.lab-ansible')

/** Whether `sh scripts/setup-ansible.sh` has installed Ansible. CI fails if that script fails. */
export const hasAnsible = existsSync(join(installed, 'installed'))
export const ansibleBin = join(installed, 'bin')

/** Puts the `ansible-playbook` from this directory first in PATH for the current test. */
export function useAnsible(bin = ansibleBin): void {
  vi.stubEnv('TSPLAY_ANSIBLE_PLAYBOOK', '')
  vi.stubEnv('PATH', `${bin}:${process.env.PATH}`)
  onTestFinished(() => void vi.unstubAllEnvs())
}

/** Copies the given parts of python-project/ to a temporary directory, along with extra files. */
export function pythonProject(
  parts: readonly string[],
  files: Readonly<Record<string, string>> = {},
): string {
  const dir = temporaryFolder(files)
  for (const part of parts)
    cpSync(join(import.meta.dirname, 'python-project', part), join(dir, part), { recursive: true })
  return dir
}
