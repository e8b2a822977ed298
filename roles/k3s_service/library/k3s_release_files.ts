import { createHash } from 'node:crypto'
import { basename, dirname, join, resolve } from 'node:path'
import { type Control, defineControl, ModuleFailure, z } from 'tsplay'
import { bool, path, readdir, sharedCalls, stat, text, textList } from 'tsplay/kit'
import {
  alteredFiles,
  type ChecksumList,
  findReleaseFolder,
  imageArchive,
  listedFiles,
  ReleaseFilesError,
  releaseFiles,
  sharedImages,
} from 'tsplay/roles/lib/k3s/release-files.js'

export const k3sReleaseFilesModule = defineControl({
  name: 'k3s_release_files',
  doc: {
    summary: 'Select the files of a k3s release in a directory of the controller, and verify them',
    description:
      'Returns `release`, `folder` (the directory of the release), `listed` (the files that have a ' +
      'checksum), `stamp` (changes when a file does) and, with `arch`, `binary`, `images` and `scripts` for hosts of that architecture.',
    examples: ['- k3s_release_files: { root: /srv/k3s, release: v1.37.4+k3s1 }\n  register: release'],
  },
  args: z.strictObject({
    root: path.describe('Directory with the files of one release, or with a subdirectory for each release.'),
    files: textList
      .optional()
      .describe(
        'All files in the directory and its subdirectories. Default: the module lists them, and those of a directory ' +
          'next to `root` that has the name of the release.',
      ),
    release: text.nullable().default(null).describe('The release, such as v1.37.4+k3s1.'),
    arch: text.optional().describe('Architecture of the host, as in `facts.arch`.'),
    verify: bool
      .default(false)
      .describe('Read the checksum files and compute the checksums, instead of `lists` and `sums`.'),
    lists: z
      .array(z.looseObject({ item: text, text: z.string() }))
      .default([])
      .describe('The results of `slurp` for the checksum files.'),
    sums: z
      .array(z.looseObject({ item: text, stat: z.looseObject({ checksum: text }) }))
      .default([])
      .describe('The results of `stat` for the listed files.'),
  }),
  readOnly: true,
  async run({ root, files: given, release, arch, verify, lists, sums }, control) {
    try {
      const files =
        given ?? (await shareList(JSON.stringify([root, release]), () => listFiles(root, release)))
      const folder = findReleaseFolder(root, files, release)
      const inFolder = files.filter((file) => file.startsWith(`${folder}/`))
      const shared = sharedImages(resolve(root), folder, files)
      const known = verify
        ? await readLists(inFolder, control.files)
        : lists.map(({ item, text }) => ({ path: item, text }))
      const found = verify
        ? await sumsOf(listedFiles(known, inFolder), control.files)
        : sums.map(({ item, stat }) => ({ path: item, sum: stat.checksum }))
      const altered = alteredFiles(known, found)
      if (altered.length > 0)
        throw new ReleaseFilesError(`wrong checksum: ${altered.join(', ')}. Nothing was copied to the hosts`)
      return {
        fields: {
          folder,
          release,
          ...(given === undefined ? { stamp: await stampOf([...inFolder, ...shared]) } : {}),
          listed: listedFiles(known, inFolder),
          ...(arch === undefined ? {} : releaseFiles(folder, inFolder, arch, shared)),
        },
      }
    } catch (error) {
      if (error instanceof ReleaseFilesError) throw new ModuleFailure([error.reason]).coded('release-files')
      throw error
    }
  },
})

const checksumFile = /^sha256sum-.*\.txt$/

/** Shares one directory listing between all hosts. */
const shareList = sharedCalls<string[]>()

/** Lists the release files in `root`, in its subdirectories, and in a sibling directory named after the release. */
async function listFiles(root: string, release: string | null): Promise<string[]> {
  const folder = resolve(root)
  const siblingDirs =
    release === null ? [] : [join(dirname(folder), release)].filter((each) => each !== folder)
  const found = await Promise.all([filesIn(folder, 2), ...siblingDirs.map((each) => filesIn(each, 1))])
  return found.flat()
}

async function filesIn(folder: string, depth: number): Promise<string[]> {
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return []
    throw new ReleaseFilesError(`airgap_dir: cannot read ${folder}: ${error.message}`)
  })
  const found = names.sort().map(async (name) => {
    const path = join(folder, name)
    const entry = await stat(path).catch(() => undefined)
    if (entry?.isDirectory()) return depth > 1 ? filesIn(path, depth - 1) : []
    return entry?.isFile() && (name.startsWith('k3s') || checksumFile.test(name) || imageArchive.test(name))
      ? [path]
      : []
  })
  return (await Promise.all(found)).flat()
}

const readLists = (files: readonly string[], { readFile }: Control['files']): Promise<ChecksumList[]> =>
  Promise.all(
    files
      .filter((path) => checksumFile.test(basename(path)))
      .map(async (path) => ({ path, text: (await readFile(path)).toString('utf8') })),
  )

/** Returns the SHA-256 of each file. Digests are cached for the command and shared with the `copy` module. */
const sumsOf = (files: readonly string[], { digest }: Control['files']) =>
  Promise.all(files.map(async (path) => ({ path, sum: (await digest(path)).sha256 })))

/** Returns a fingerprint of the files' metadata, which detects changes without reading their content. */
async function stampOf(files: readonly string[]): Promise<string> {
  const states = files.map(async (path) => {
    const { size, ino, ctimeMs } = await stat(path)
    return [path, size, ino, ctimeMs]
  })
  return createHash('sha256')
    .update(JSON.stringify(await Promise.all(states)))
    .digest('hex')
}
