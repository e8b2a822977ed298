import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { temporaryFolder } from '../../../support/playbook.js'

const roles = resolve(import.meta.dirname, '../../../../roles')

/** The scripts use options of GNU's or busybox's programs. */
export const isLinux = process.platform === 'linux'

/**
 * Returns a directory that stands for the root of a host. The scripts get their absolute paths moved into it.
 * @param programs shell code for the programs that are replaced. Each call is logged in the file `calls`
 */
export function host(files: Record<string, string> = {}, programs: Record<string, string> = {}) {
  const root = temporaryFolder({ calls: '', ...files })
  const write = (name: string, content: string | Buffer): void => {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), content, { mode: 0o700 })
  }
  for (const [name, code] of Object.entries({ sync: '', systemctl: '', journalctl: '', ...programs }))
    write(
      name.includes('/') ? name : `bin/${name}`,
      `#!/bin/sh\necho "${basename(name)} $*" >>${root}/calls\n${code}\n`,
    )
  /** @param script ROLE/FILE */
  const install = (script: string): string => {
    const text = readFileSync(join(roles, script.replace('/', '/files/')), 'utf8')
    write(basename(script), text.replace(/(?<![\w}*])\/(etc|var|run|opt|proc)\//g, `${root}$&`))
    return join(root, basename(script))
  }
  // kubeadm_step gives its scripts these variables, and runs them with `set -e`.
  const env = {
    PATH: `${root}/bin:${process.env.PATH}`,
    etcd_dir: `${root}/var/lib/etcd`,
    limit: '0',
    request_limit: '30',
  }
  return {
    root,
    write,
    install,
    read: (name: string) => (existsSync(join(root, name)) ? readFileSync(join(root, name), 'utf8') : null),
    list: (name: string) => readdirSync(join(root, name)),
    run: (script: string, args: readonly string[] = [], input = '') =>
      spawnSync('sh', [...(script.startsWith('kubeadm') ? ['-e'] : []), install(script), ...args], {
        cwd: root,
        env,
        input,
        encoding: 'utf8',
      }),
  }
}
