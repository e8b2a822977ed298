import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../../support/playbook.js'
import { program } from '../../support/program.js'

/** Each command gets its own mount namespace, so its file system disappears with it. */
const unshare = process.getuid?.() === 0 ? ['--mount'] : ['--map-root-user', '--mount']

export const canMount =
  spawnSync('unshare', [...unshare, 'mount', '-t', 'tmpfs', 'tmpfs', '/tmp']).status === 0

/**
 * Runs a shell script in which `tsplay` is the program, and the directory `full` has the file `earlier` and no space.
 * `prepare` runs before it fills up. `changed` has the files of that directory that the script has changed.
 */
export async function onFullDisk(
  script: string,
  files: Readonly<Record<string, string>> = {},
  prepare = ':',
) {
  const cwd = temporaryFolder(files)
  const whole = `tsplay() { "$NODE" "$PROGRAM" "$@"; }
state() { (cd full && find . -type f -exec cksum {} + && find . -name '*.part'); }
mkdir full && mount -t tmpfs -o size=256k tmpfs full && echo 'a: earlier' >full/earlier && { ${prepare}; } >/dev/null || exit 99
cat /dev/zero >full/filler 2>/dev/null
state >before
${script}
code=$?
state >after
exit $code`
  const env = { ...process.env, NODE: process.execPath, PROGRAM: await program(), XDG_STATE_HOME: cwd }
  const { status, stdout, stderr } = spawnSync('unshare', [...unshare, 'sh', '-c', whole], {
    cwd,
    env,
    encoding: 'utf8',
    timeout: 110_000,
  })
  const [before, after] = ['before', 'after'].map((name) => readFileSync(join(cwd, name), 'utf8').split('\n'))
  const changed = [...before!, ...after!].filter((line) => before!.includes(line) !== after!.includes(line))
  const has = (name: string) => existsSync(join(cwd, name))
  return { status, stdout, stderr, has, changed: [...new Set(changed.map((line) => line.split('./')[1]))] }
}
