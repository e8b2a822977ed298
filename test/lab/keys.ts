import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { hostFiles, labFiles } from './paths.js'
import { runOrThrow } from './run.js'
import { type HostRecord, type LabState, writeAtomically } from './state.js'

/** Generates the SSH key for all lab hosts if it does not exist. */
export const ensureLabKey = async (dir: string): Promise<void> => {
  const { key } = labFiles(dir)
  if (existsSync(key)) return
  await runOrThrow('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'tsplay-lab', '-f', key])
}

/** The SSH host key types, as spelled in file names. Dropbear only reads its own key format. */
const TYPES = { systemd: ['ed25519', 'ecdsa'], busybox: ['ed25519'] } as const

const typesOf = (host: HostRecord): readonly string[] =>
  host.kind === 'busybox' ? TYPES.busybox : TYPES.systemd

/** Generates missing SSH host keys. They survive `fresh`, so known_hosts stays valid. */
export const ensureHostKeys = async (dir: string, host: HostRecord): Promise<void> => {
  const { keys } = hostFiles(dir, host.name)
  mkdirSync(keys, { recursive: true, mode: 0o700 })
  for (const type of typesOf(host)) {
    const file = join(keys, `ssh_host_${type}_key`)
    if (existsSync(file) && existsSync(`${file}.pub`)) continue
    if (host.kind === 'busybox') {
      await runOrThrow('rm', ['-f', file])
      await runOrThrow('dropbearkey', ['-t', type, '-f', file])
      writeAtomically(`${file}.pub`, publicKeyLine(await runOrThrow('dropbearkey', ['-y', '-f', file])))
    } else {
      await runOrThrow('rm', ['-f', file])
      await runOrThrow('ssh-keygen', ['-q', '-t', type, '-N', '', '-C', host.name, '-f', file])
    }
  }
}

/** Extracts the public key line from the output of `dropbearkey -y`. */
export const publicKeyLine = (text: string): string => `${/^ssh-\S+ \S+/m.exec(text)?.[0] ?? ''}\n`

/** Writes known_hosts with the address and name of each host. Skips hosts that have no keys yet. */
export const writeKnownHosts = (dir: string, state: LabState): void => {
  const lines = state.hosts.flatMap((host) =>
    typesOf(host).map((type) => {
      const file = join(hostFiles(dir, host.name).keys, `ssh_host_${type}_key.pub`)
      if (!existsSync(file)) return ''
      const line = readFileSync(file, 'utf8')
      return `${host.address},${host.name} ${line.trim().split(' ').slice(0, 2).join(' ')}\n`
    }),
  )
  writeAtomically(labFiles(dir).knownHosts, lines.join(''), 0o600)
}
