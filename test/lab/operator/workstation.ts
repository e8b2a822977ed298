import assert from 'node:assert/strict'
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTerminal } from '../../support/terminal.js'
import type { Lab } from '../lab.js'
import { labFiles } from '../paths.js'

export const sudoPassword = 'the-password-of-debian'

export async function requireSudoPassword(
  lab: Lab,
  hosts: readonly string[],
  isRequired = true,
): Promise<void> {
  const rule = `debian ALL=(ALL) ${isRequired ? '' : 'NOPASSWD: '}ALL`
  const script = `echo debian:${sudoPassword} | chpasswd && echo "${rule}" >/etc/sudoers.d/debian`
  for (const host of hosts) {
    const { code, stderr } = await lab.exec(host, `echo ${sudoPassword} | sudo -S sh -c '${script}'`)
    assert.equal(code, 0, stderr)
  }
}

/** Fills the home directory of a new user, who has tsplay and an SSH key, but knows no host. */
export function setUpHome(lab: Lab, home: string, program: string): void {
  for (const name of ['.ssh', 'bin']) mkdirSync(join(home, name), { recursive: true, mode: 0o700 })
  copyFileSync(labFiles(lab.dir).key, join(home, '.ssh/id_ed25519'))
  writeFileSync(join(home, 'bin/tsplay'), `#!/bin/sh\nexec '${process.execPath}' '${program}' "$@"\n`, {
    mode: 0o755,
  })
}

/** Types a script into that user's terminal. The user agrees to everything, unless there is a `refusal` to type. */
export function type(
  script: string,
  {
    home,
    cwd,
    env,
    refusal,
  }: { home: string; cwd: string; env?: NodeJS.ProcessEnv; refusal?: string | undefined },
) {
  const inventory = join(cwd, 'inventory.yaml')
  const name = existsSync(inventory) ? /cluster_context: (.*)/.exec(readFileSync(inventory, 'utf8'))?.[1] : ''
  return inTerminal(script, {
    cwd,
    env: { HOME: home, PATH: `${home}/bin:${process.env.PATH}`, ...env },
    answers: [
      [/^sudo password of debian:$/, sudoPassword],
      [/Type yes to continue:$/, refusal ?? 'yes'],
      [/^Type the name .*:$/, refusal ?? name ?? ''],
    ],
    timeoutMs: 1_200_000,
  })
}
