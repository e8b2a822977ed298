import { createHash } from 'node:crypto'
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { parseLdd } from '../busybox.js'
import { packageDir } from '../image.js'
import { runOrThrow } from '../run.js'

/** No registry listens on this port, so a missing image can never be pulled. */
export const repository = 'localhost:5999/k8s'
export const arch = process.arch === 'x64' ? 'amd64' : process.arch

/** A tar file with its digest. */
export interface Layer {
  readonly file: string
  readonly sha256: string
}

export const sha256Of = (file: string): string =>
  createHash('sha256').update(readFileSync(file)).digest('hex')

/** Builds a layer from the files that `fill` writes into a directory. */
export async function makeLayer(work: string, fill: (root: string) => void | Promise<void>): Promise<Layer> {
  const root = mkdtempSync(join(work, 'layer-'))
  await fill(root)
  await runOrThrow('tar', ['-C', root, '--mode=a+rX', '-cf', `${root}.tar`, '.'])
  rmSync(root, { recursive: true })
  return { file: `${root}.tar`, sha256: sha256Of(`${root}.tar`) }
}

function copyInto(root: string, path: string, source: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  copyFileSync(source, join(root, path))
}

/** Builds a layer with programs in /usr/local/bin. Each value is a local path or the text of a script. */
export const programLayer = (work: string, programs: Readonly<Record<string, string>>): Promise<Layer> =>
  makeLayer(work, (root) => {
    mkdirSync(join(root, 'usr/local/bin'), { recursive: true })
    for (const [name, source] of Object.entries(programs)) {
      const content = source.startsWith('#!') ? source : readFileSync(source)
      writeFileSync(join(root, 'usr/local/bin', name), content, { mode: 0o755 })
    }
  })

export async function addBusybox(root: string): Promise<void> {
  const busybox = (await runOrThrow('sh', ['-c', 'command -v busybox'])).trim()
  copyInto(root, 'bin/busybox', busybox)
  const applets = (await runOrThrow(busybox, ['--list'])).trim().split('\n')
  for (const name of applets.filter((each) => each !== 'busybox'))
    symlinkSync('busybox', join(root, 'bin', name))
}

/** Copies a host image into `work`, and unpacks iptables in the copy. */
async function withIptables(work: string, image: string): Promise<string> {
  const copy = join(work, 'debian')
  await runOrThrow('cp', ['-a', image, copy])
  await runOrThrow('chroot', [copy, 'sh', '-c', `dpkg --unpack ${packageDir('iptables')}/*.deb`])
  return copy
}

/** Builds the base layer of all images: busybox, plus glibc and iptables from the host image. */
export const baseLayer = (work: string, image: string): Promise<Layer> =>
  makeLayer(work, async (root) => {
    await addBusybox(root)
    const debian = await withIptables(work, image)
    const iptables = '/usr/sbin/xtables-nft-multi'
    const extensions = (await runOrThrow('chroot', [debian, 'sh', '-c', 'echo /usr/lib/*/xtables'])).trim()
    const shared = ['libm.so.6', 'libpthread.so.0', 'libdl.so.2', 'libresolv.so.2'].map((name) =>
      join(extensions, '..', name),
    )
    for (const path of [
      iptables,
      ...shared,
      ...parseLdd(await runOrThrow('chroot', [debian, 'ldd', iptables])),
    ])
      copyInto(
        root,
        path,
        (await runOrThrow('chroot', [debian, 'realpath', path])).trim().replace(/^/, debian),
      )
    cpSync(join(debian, extensions), join(root, extensions), { recursive: true, verbatimSymlinks: true })
    for (const family of ['iptables', 'ip6tables'])
      for (const suffix of ['', '-save', '-restore'])
        symlinkSync('xtables-nft-multi', join(root, 'usr/sbin', family + suffix))
    rmSync(debian, { recursive: true })
    await runOrThrow('install', ['-d', '-m', '1777', join(root, 'tmp')])
  })

/** Writes an image in the format of `docker save`. @param name the image name, including the tag */
export async function writeImage(
  archive: string,
  name: string,
  layers: readonly Layer[],
  program: string,
  user?: string,
): Promise<void> {
  const work = dirname(layers[0]!.file)
  const config = {
    architecture: arch,
    os: 'linux',
    config: { Entrypoint: [program], User: user, Env: ['PATH=/usr/local/bin:/usr/sbin:/bin'] },
    rootfs: { type: 'layers', diff_ids: layers.map(({ sha256 }) => `sha256:${sha256}`) },
  }
  const files = layers.map(({ file }) => file.slice(work.length + 1))
  writeFileSync(join(work, 'config.json'), JSON.stringify(config))
  writeFileSync(
    join(work, 'manifest.json'),
    JSON.stringify([{ Config: 'config.json', RepoTags: [`${repository}/${name}`], Layers: files }]),
  )
  await runOrThrow('tar', ['-C', work, '-cf', archive, 'manifest.json', 'config.json', ...files])
}
