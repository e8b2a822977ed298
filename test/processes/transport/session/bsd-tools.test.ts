import { chmodSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bsdEnvironment } from '../../../../runner/transport/session/bsd-tools.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const rejectingWrapper = (name: string, options: string) =>
  `#!/bin/sh\nfor word; do case $word in ${options}) echo "${name}: illegal option" >&2; exit 1 ;; esac; done\nPOSIXLY_CORRECT=1 exec /usr/bin/${name} "$@"\n`

/** Simulates BSD tools: wraps the GNU tools, rejecting options that macOS lacks and options after operands. */
const tools = {
  ...Object.fromEntries(
    ['cp', 'mv', 'chmod', 'mkdir', 'rm', 'ln', 'mktemp'].map((name) => [
      name,
      rejectingWrapper(name, '--?* | -T'),
    ]),
  ),
  stat: rejectingWrapper('stat', '-c'),
  sha1sum: '#!/bin/sh\nexit 127\n',
  sha256sum: '#!/bin/sh\nexit 127\n',
}

const playbook = (dir: string) => `
- hosts: all
  gather_facts: false
  tasks:
    - file: { path: ${dir}/a b, state: directory, mode: '0700' }
    - copy: { content: "{{ item }}", dest: "${dir}/a b/{{ item }}", mode: '0600' }
      loop: [x, z]
    - copy: { content: "{{ 'x' * 300000 }}", dest: ${dir}/large }
    - file: { src: a b/z, dest: ${dir}/link, state: link }
    - copy: { content: new, dest: ${dir}/link, follow: true, backup: true }
    - { slurp: { src: ${dir}/link }, register: read }
    - { stat: { path: ${dir}/a b/x }, register: one }
    - { find: { paths: ${dir}, recurse: true, patterns: x, get_checksum: true, checksum_algorithm: sha256 }, register: all }
    - debug: { msg: "{{ [read.text, one.stat.checksum, one.stat.mode, one.stat.pw_name, one.stat.gr_name, all.files[0].checksum] }}" }
    - command: stat -f /
    - file: { path: ${dir}/a b, state: absent }
`

test('file tasks on a controller with BSD tools give the same results as with GNU tools', async () => {
  const gnu = await play(playbook(temporaryFolder()))
  expect(await bsdEnvironment()).toEqual({})
  const bin = temporaryFolder(tools)
  for (const name of Object.keys(tools)) chmodSync(join(bin, name), 0o755)
  vi.stubEnv('PATH', `${bin}:${process.env.PATH}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const bsd = await play(playbook(temporaryFolder()))
  rmSync((await bsdEnvironment()).PATH!.split(':')[0]!, { recursive: true })
  expect(bsd.exitCode, bsd.stdout + bsd.stderr).toBe(0)
  expect([bsd.trace, bsd.messages]).toEqual([gnu.trace, gnu.messages])
})
