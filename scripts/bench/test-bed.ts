import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type Lab, labDown, labUp } from '../../test/lab/lab.js'
import { labDir, labFiles } from '../../test/lab/paths.js'
import { readState } from '../../test/lab/state.js'
import type { Access, BenchHost } from './lib/inventory.js'

/** Python is for Ansible. Earlier releases of tsplay need an installed firewall. */
export const benchPackages = 'python3 python3-apt nftables'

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
  /** Returns credentials that accept the host key of this host at any address and port, for proxies and extra addresses. */
  accessAs(name: string): Access
}

/** Cleans up before an interrupted benchmark exits. */
export function onInterrupt(cleanUp: () => Promise<unknown>): void {
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.once(signal, () => cleanUp().finally(() => process.exit(130)))
}

/**
 * Starts the lab if needed and calls `work`. Takes the lab down afterwards, unless it was already running.
 * The lab directory is `.lab/bench`, unless TSPLAY_LAB_DIR is set.
 */
export async function withTestBed<T>(work: (bed: TestBed) => Promise<T>): Promise<T> {
  process.env.TSPLAY_LAB_DIR ??= resolve(import.meta.dirname, '../../.lab/bench')
  process.env.TSPLAY_LAB_PACKAGES ??= benchPackages
  const wasUp = readState(labDir()) !== undefined
  const folder = mkdtempSync(join(tmpdir(), 'tsb-'))
  const cleanUp = async (): Promise<void> => {
    rmSync(folder, { recursive: true, force: true })
    if (!wasUp) await labDown()
  }
  onInterrupt(cleanUp)
  try {
    const lab = await labUp({ nodes: 10, servers: 3 }, (line) => console.error(`lab: ${line}`))
    return await work(createTestBed(lab, folder))
  } finally {
    await cleanUp()
  }
}

function createTestBed(lab: Lab, folder: string): TestBed {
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
    accessAs(name) {
      const { address } = hosts.find((host) => host.name === name)!
      const lines = readFileSync(knownHosts, 'utf8').split('\n')
      const hostLines = lines.filter((line) => line.startsWith(`${address},`))
      const wildcardLines = hostLines.map((line) => `*${line.slice(line.indexOf(' '))}\n`)
      return { user: 'root', key, knownHosts: write('known_hosts', wildcardLines.join('')) }
    },
  }
}
