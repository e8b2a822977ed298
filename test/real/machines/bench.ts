import assert from 'node:assert/strict'
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { Lab } from '../../lab/lab.js'
import { labFiles } from '../../lab/paths.js'
import { run } from '../../lab/run.js'

export const program = resolve(import.meta.dirname, '../../../dist/runner/cli.cjs')

export const benchDir = (labDir: string): string => join(labDir, 'machines')

/** A test fixture: a lab and a working directory for tsplay. */
export class Bench {
  readonly dir: string

  constructor(readonly lab: Lab) {
    this.dir = benchDir(lab.dir)
    mkdirSync(this.dir, { recursive: true, mode: 0o700 })
  }

  address(host: string): string {
    return k3sHosts(this.lab).address(host)
  }

  /** Maps a path on a host to the corresponding path on the controller. */
  pathOn(host: string, path: string): string {
    return join(this.lab.hosts.find(({ name }) => name === host)!.root, path)
  }

  /** Writes an inventory with a single host, and returns the options that select it. */
  singleHostArgs(host: string): string[] {
    const { key, knownHosts } = labFiles(this.lab.dir)
    const login = {
      ansible_host: this.address(host),
      ansible_user: 'debian',
      ansible_ssh_private_key_file: key,
      ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHosts}`,
    }
    writeFileSync(join(this.dir, `${host}.json`), JSON.stringify({ all: { hosts: { [host]: login } } }))
    return ['-i', `${host}.json`]
  }

  /** Runs a script as root, asserts success and returns the output. */
  async sh(host: string, script: string): Promise<string> {
    const { code, text } = await k3sHosts(this.lab).sh(host, script)
    assert.equal(code, 0, `${host}: ${script}\n${text}`)
    return text.trim()
  }

  /** Runs tsplay, asserts the exit code and returns the output as a single line. */
  async tsplay(expected: number, ...argv: string[]): Promise<string> {
    const { code, stdout, stderr } = await run(process.execPath, [program, ...argv], {
      cwd: this.dir,
      timeoutMs: 1_500_000,
    })
    const output = stdout + stderr
    appendFileSync(join(this.dir, 'playbooks.log'), `$ ${argv.join(' ')}\n${output}\n`)
    assert.ok(code === expected, `${argv.join(' ')} ended with ${code}:\n${output.slice(-3000)}`)
    return output.replace(/\s+/g, ' ')
  }
}

export type Steps = Readonly<Record<string, (bench: Bench) => Promise<void>>>

/** Installs Debian's Docker and gives the `debian` user access. Needs the package mirror, so call it before isolating the lab. */
export async function installDocker(bench: Bench, host: string): Promise<void> {
  const become = ['adhoc', host, ...bench.singleHostArgs(host), '--become']
  const packages = 'name=docker.io,docker-cli,busybox-static update_cache=true install_recommends=false'
  await bench.tsplay(0, ...become, '-m', 'apt', '-a', packages)
  await bench.sh(host, 'usermod -aG docker debian')
}
