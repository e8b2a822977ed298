import { createHash } from 'node:crypto'
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { ensureImage, hashOf } from './image.js'
import { runOrThrow } from './run.js'

/** The file from which /etc/rc reads the address of a busybox host. */
export const BOX_ADDRESS = 'etc/lab-address'
/** The path of dropbear's host key. */
export const BOX_KEY = 'etc/dropbear/host_ed25519'

const FILES: Record<string, string> = {
  'etc/passwd': 'root:x:0:0:root:/root:/bin/sh\n',
  'etc/group': 'root:x:0:\n',
  'etc/shadow': 'root:*:19000:0:99999:7:::\n',
  'etc/inittab': `::sysinit:/etc/rc\n::respawn:/usr/bin/dropbear -F -E -s -r /${BOX_KEY}\n`,
  'etc/rc': `#!/bin/sh
hostname "$(cat /etc/hostname)"
read -r address gateway </${BOX_ADDRESS}
ip link set lo up
ip address add "$address" dev host0
ip link set host0 up
ip route add default via "$gateway"
`,
}

/** Returns the library paths in the output of ldd. Each line is `name => /path (address)` or `/path (address)`. */
export const parseLdd = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => /(?:=> |^\s+)(\/\S+) \(0x/.exec(line)?.[1] ?? '')
    .filter(Boolean)

const findBinaries = async (): Promise<{ busybox: string; dropbear: string; libraries: string[] }> => {
  const which = async (name: string): Promise<string> =>
    realpathSync((await runOrThrow('/bin/sh', ['-c', 'command -v "$1"', 'sh', name])).trim())
  const [busybox, dropbear] = await Promise.all([which('busybox'), which('dropbear')])
  return { busybox, dropbear, libraries: parseLdd(await runOrThrow('ldd', [dropbear])) }
}

const digest = (path: string): string => createHash('sha256').update(readFileSync(path)).digest('hex')

/**
 * Builds the image of the busybox hosts from the controller's own packages: static busybox, dropbear and its libraries.
 * It has no bash, GNU coreutils, sudo, Python, package manager or os-release.
 */
export const busyboxImage = async (): Promise<string> => {
  const sources = await findBinaries()
  const programs = [sources.busybox, sources.dropbear, ...sources.libraries]
  return ensureImage(hashOf([FILES, ...programs.map(digest)]), async (root) => {
    makeFolders(root)
    for (const library of sources.libraries) install(library, join(root, library))
    install(sources.dropbear, join(root, 'usr/bin/dropbear'))
    install(sources.busybox, join(root, 'usr/bin/busybox'))
    const applets = (await runOrThrow(sources.busybox, ['--list']))
      .split('\n')
      .filter((name) => name && name !== 'busybox')
    for (const applet of applets) symlinkSync('busybox', join(root, 'usr/bin', applet))
    for (const [path, text] of Object.entries(FILES)) writeFileSync(join(root, path), text)
    chmodSync(join(root, 'etc/rc'), 0o755)
    chmodSync(join(root, 'etc/shadow'), 0o600)
  })
}

const makeFolders = (root: string): void => {
  const folders = [
    'dev',
    'etc/dropbear',
    'home',
    'mnt',
    'proc',
    'run',
    'sys',
    'tmp',
    'usr/bin',
    'usr/lib',
    'usr/lib64',
    'var/log',
  ]
  for (const folder of folders) mkdirSync(join(root, folder), { recursive: true })
  mkdirSync(join(root, 'root/.ssh'), { recursive: true, mode: 0o700 })
  chmodSync(join(root, 'root'), 0o700)
  const links = {
    bin: 'usr/bin',
    sbin: 'usr/bin',
    'usr/sbin': 'bin',
    lib: 'usr/lib',
    lib64: 'usr/lib64',
    'var/run': '../run',
  }
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(root, name))
}

const install = (from: string, to: string): void => {
  mkdirSync(dirname(to), { recursive: true })
  copyFileSync(from, to)
  chmodSync(to, 0o755)
}
