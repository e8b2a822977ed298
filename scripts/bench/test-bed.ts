import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Lab } from '../../test/lab/lab.js'
import type { Access, BenchHost } from './lib/inventory.js'

/** Ten hosts in a dedicated lab, with Python for Ansible, and a temporary directory for the files of a benchmark. */
export interface TestBed {
  readonly hosts: readonly BenchHost[]
  /** Root access to every host. */
  readonly access: Access
  /** The temporary directory, which is deleted afterwards. */
  readonly folder: string
  /** Writes a file to the temporary directory and returns its path. */
  write(name: string, text: string): string
  /** Runs a shell command as root on a host. @throws Error if it fails */
  onHost(name: string, command: string): Promise<string>
  /** Resets a host to its initial state. */
  fresh(name: string): Promise<void>
  /** Grows the lab to this many hosts: three servers, and agents. The new hosts stay until the lab is taken down. */
  grow(nodes: number): Promise<void>
  /** Returns credentials that accept the host key of this host at any address and port, for proxies and extra addresses. */
  accessAs(name: string): Access
}

/**
 * Starts the lab if needed and calls `work`. Takes the lab down afterwards, unless it was already running.
 * The lab directory is `.lab/bench`, unless TSPLAY_LAB_DIR is set.
 */
export async function withTestBed<T>(work: (bed: TestBed) => Promise<T>): Promise<T> {
  process.env.TSPLAY_LAB_DIR ??= resolve(import.meta.dirname, '../../.lab/bench')
  process.env.TSPLAY_LAB_PACKAGES ??= 'python3'
  // Imported lazily, so that benchmarks without hosts do not need the lab's dependencies.
  const { labDown, labUp } = await import('../../test/lab/lab.js')
  const { labDir } = await import('../../test/lab/paths.js')
  const { readState } = await import('../../test/lab/state.js')
  const wasUp = readState(labDir()) !== undefined
  const folder = mkdtempSync(join(tmpdir(), 'tsb-'))
  try {
    return await work(
      await createTestBed(
        (nodes) => labUp({ nodes, servers: 3 }, (line) => console.error(`lab: ${line}`)),
        folder,
      ),
    )
  } finally {
    rmSync(folder, { recursive: true, force: true })
    if (!wasUp) await labDown()
  }
}

async function createTestBed(up: (nodes: number) => Promise<Lab>, folder: string): Promise<TestBed> {
  const lab = await up(10)
  const { labFiles } = await import('../../test/lab/paths.js')
  const { key, knownHosts } = labFiles(lab.dir)
  const hosts = lab.hosts.slice(0, 10).map(({ name, address }) => ({ name, address, port: 22 }))
  const write = (name: string, text: string): string => {
    const path = join(folder, name)
    writeFileSync(path, text)
    return path
  }
  return {
    hosts,
    access: { user: 'root', key, knownHosts },
    folder,
    write,
    async onHost(name, command) {
      const { code, stdout, stderr } = await lab.exec(name, command, 'root')
      if (code === 0) return stdout
      throw new Error(`${name}: ${command} ended with ${code}: ${stderr}`)
    },
    fresh: (name) => lab.fresh(name),
    async grow(nodes) {
      await up(nodes)
    },
    accessAs(name) {
      const { address } = hosts.find((host) => host.name === name)!
      const lines = readFileSync(knownHosts, 'utf8').split('\n')
      const hostLines = lines.filter((line) => line.startsWith(`${address},`))
      const wildcardLines = hostLines.map((line) => `*${line.slice(line.indexOf(' '))}\n`)
      return { user: 'root', key, knownHosts: write('known_hosts', wildcardLines.join('')) }
    },
  }
}
