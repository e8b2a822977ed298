import { createHash } from 'node:crypto'
import fs from 'node:fs/promises'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'

/**
 * The k3s versions that the stand-in is built for: three consecutive minor versions, and one that can enable secrets encryption
 * on an existing cluster.
 */
export const standInVersions = ['v1.33.10+k3s1', 'v1.34.2+k3s1', 'v1.35.0+k3s1', 'v1.35.1+k3s1'] as const

const versionPlaceholder = '__K3S_VERSION__'
const entry = path.join(path.dirname(fileURLToPath(import.meta.url)), 'src', 'main.ts')

/** Returns launcher.sh as the head of a file that both bash and Node.js run. For Node.js, the script is a comment. */
async function launcher(): Promise<string> {
  const script = await fs.readFile(new URL('launcher.sh', import.meta.url), 'utf8')
  return `${script.replace('\n', "\n':' /*\n")}*/\n`
}

/** Writes a file if its content differs. Uses a rename, so that a host that is running the old file is not affected. */
async function writeIfChanged(file: string, content: string | Buffer, mode: number): Promise<void> {
  const old = await fs.readFile(file).catch(() => undefined)
  if (old?.equals(Buffer.from(content))) return
  await fs.mkdir(path.dirname(file), { recursive: true })
  const temporary = `${file}.tmp${process.pid}`
  await fs.writeFile(temporary, content, { mode })
  await fs.chmod(temporary, mode)
  await fs.rename(temporary, file)
}

const sha256 = (content: string): string => createHash('sha256').update(content).digest('hex')

/** Placeholder content for the airgap archive. Tests only copy it and verify its checksum. */
const images = 'tsplay lab stand-in for the k3s airgap images, not a real archive\n'

/** Bundles the stand-in with a placeholder for its version. */
async function bundle(): Promise<string> {
  const result = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    platform: 'node',
    target: 'node26',
    format: 'cjs',
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: 'none',
    mainFields: ['module', 'main'],
    logLevel: 'silent',
    define: { __K3S_VERSION__: JSON.stringify(versionPlaceholder) },
  })
  return (await launcher()) + (result.outputFiles[0]?.text ?? '')
}

/**
 * Builds the stand-in for each version into `<dir>/<version>/`, with the layout of a k3s release: the executable `k3s`, an airgap
 * image file, and `sha256sum-amd64.txt`.
 */
export async function buildStandIns(
  dir: string,
  versions: readonly string[] = standInVersions,
): Promise<void> {
  const template = await bundle()
  await Promise.all(
    versions.map(async (version) => {
      const binary = template.replaceAll(versionPlaceholder, version)
      const target = (name: string): string => path.join(dir, version, name)
      const archive = 'k3s-airgap-images-amd64.tar.zst'
      await writeIfChanged(target('k3s'), binary, 0o755)
      await writeIfChanged(target(archive), images, 0o644)
      await writeIfChanged(
        target('sha256sum-amd64.txt'),
        `${sha256(images)}  ${archive}\n${sha256(binary)}  k3s\n`,
        0o644,
      )
    }),
  )
}
