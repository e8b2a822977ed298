import { spawnSync } from 'node:child_process'
import { accessSync, constants, readFileSync, realpathSync, statSync } from 'node:fs'
import { delimiter, resolve } from 'node:path'
import { PluginError } from '../expression/plugins.js'

/** Finds `ansible-playbook` in TSPLAY_ANSIBLE_PLAYBOOK, or else in PATH. The value `none` disables Python support. */
export function findAnsible({
  TSPLAY_ANSIBLE_PLAYBOOK: named,
  PATH = '',
}: NodeJS.ProcessEnv): string | undefined {
  if (named) return named === 'none' ? undefined : resolve(named)
  const folders = PATH.split(delimiter).filter(Boolean)
  return folders
    .map((folder) => resolve(folder, 'ansible-playbook'))
    .find((path) => isProgram(path) && !isTsplay(path))
}

/** Detects tsplay itself installed as `ansible-playbook`, through a symlink or a short wrapper script. */
const isTsplay = (path: string): boolean =>
  realpathSync(path).endsWith('/runner/cli.cjs') ||
  (statSync(path).size < 300 && /\bexec\b.*\btsplay\s/.test(readFileSync(path, 'latin1')))

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Returns Ansible's Python interpreter from its shebang or, for a wrapper, from `--version`. @throws PluginError */
export function interpreterOf(program: string): string {
  const hint = 'set TSPLAY_ANSIBLE_PLAYBOOK to the path of a working ansible-playbook'
  if (!isProgram(program)) throw new PluginError(`${program} is not a program`, hint)
  const fromShebang = /^#!\s*(\/\S*\/python[\d.]*)\s/.exec(readFileSync(program, 'latin1'))?.[1]
  if (fromShebang) return fromShebang
  const { stdout } = spawnSync(program, ['--version'], { encoding: 'utf8', timeout: 60_000 })
  const fromVersionOutput = /python version = .*\((\/.*)\)$/m.exec(stdout ?? '')?.[1]
  if (fromVersionOutput) return fromVersionOutput
  throw new PluginError(`${program} --version does not name its Python`, hint)
}
