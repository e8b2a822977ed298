import { problemText, type Reason, wrongSetting } from 'tsplay/kit'

/** The file name of the k3s binary for each architecture. */
const binaryNames: Readonly<Record<string, string>> = {
  amd64: 'k3s',
  arm64: 'k3s-arm64',
  arm: 'k3s-armhf',
  s390x: 'k3s-s390x',
}

const releaseName = /^v?(\d+\.\d+\.\d+(?:-[a-z0-9]+)?)[-+_](k3s\d+)$/
/** Parses a directory name such as `v1.37.4+k3s1` or `1.37.1-k3s1` into a release name. */
const releaseOf = (name: string): string | undefined => {
  const [, version, build] = releaseName.exec(name) ?? []
  return version === undefined ? undefined : `v${version}+${build}`
}
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'))

/** Thrown if release files are missing, unreadable or corrupt. */
export class ReleaseFilesError extends Error {
  constructor(readonly reason: Reason) {
    super(problemText(reason))
  }
}

/**
 * Returns the directory that contains a release: `root` itself or the subdirectory named after the release.
 * @param files the paths of the files in `root` and its subdirectories
 * @param release the requested release; may be null if only one is available
 * @throws ReleaseFilesError if no release matches; the message lists the available ones
 */
export function findReleaseFolder(root: string, files: readonly string[], release: string | null): string {
  const folders = new Map<string, string>()
  for (const folder of new Set(files.map(parentOf))) {
    const found = folder === root ? undefined : releaseOf(nameOf(folder))
    if (found !== undefined) folders.set(found, folder)
  }
  const isFlat = files.some(
    (file) => parentOf(file) === root && /^k3s(-(arm64|armhf|s390x))?$/.test(nameOf(file)),
  )
  const rootRelease = isFlat ? releaseOf(nameOf(root)) : undefined
  const exact = release === null ? undefined : folders.get(release)
  if (exact !== undefined) return exact
  if (isFlat && (release === null || rootRelease === undefined || rootRelease === release)) return root
  const availableReleases = [...folders.keys(), ...(rootRelease === undefined ? [] : [rootRelease])].sort()
  if (release === null && availableReleases.length === 1) return folders.get(availableReleases[0]!) ?? root
  if (availableReleases.length === 0)
    throw new ReleaseFilesError(
      wrongSetting('airgap_dir', `airgap_dir ${root} contains no k3s version`, {
        text: `Put the files of a version into it, or into a subdirectory such as ${release ?? 'v1.37.4+k3s1'}, or download them`,
        command: 'download',
      }),
    )
  const available = availableReleases.join(', ')
  if (release === null)
    throw new ReleaseFilesError(
      wrongSetting(
        'airgap_dir',
        `airgap_dir ${root} contains several versions`,
        `Set k3s_version to one of ${available}`,
      ),
    )
  const build = availableReleases.findLast((each) => each.startsWith(`${release}+`))
  const download = {
    text: `Put the files of ${release} into ${root}/${release}, or download them`,
    command: 'download',
    options: { k3s_version: release },
  }
  const move = `Set airgap_dir to the parent directory, and put the files of ${release} into ${release}/ in it`
  throw new ReleaseFilesError(
    wrongSetting(
      { setting: 'k3s_version', path: [release] },
      `airgap_dir ${root} does not contain ${release}, only ${available}`,
      build ? `Did you mean '${build}'?` : rootRelease === undefined ? download : move,
    ),
  )
}

/** The files to copy to hosts of one architecture. */
export interface ReleaseFiles {
  readonly binary: string
  readonly images: readonly string[]
  readonly scripts: readonly string[]
}

/** Matches the image archives that k3s can import. */
export const imageArchive = /\.(tar(\.(zst|gz|bz2|lz4))?|tzst)$/

/** Returns the k3s image archive and the user's archives. Of the formats that k3s publishes, only the smallest is used. */
function imagesOf(files: readonly string[], arch: string): string[] {
  const findArchive = (suffix: string) =>
    files.find((file) => nameOf(file) === `k3s-airgap-images-${arch}${suffix}`)
  const found = findArchive('.tar.zst') ?? findArchive('.tar.gz') ?? findArchive('.tar')
  const others = files.filter((file) => {
    const name = nameOf(file)
    // Skip the etcd release, which the kube_addons role reads from the same directory.
    if (!imageArchive.test(name) || /^(\.|etcd-v.*-linux-)/.test(name)) return false
    const [, stem, archiveArch = arch] = /^(.*)[-_.](amd64|arm64|arm|s390x)\.t/.exec(name) ?? []
    return archiveArch === arch && stem !== 'k3s-airgap-images'
  })
  return [...(found === undefined ? [] : [found]), ...others]
}

/** Returns the top-level archives in `root`. They apply to every release that has no file of the same name. */
export const sharedImages = (root: string, folder: string, files: readonly string[]): string[] =>
  files.filter(
    (file) =>
      parentOf(file) === root &&
      parentOf(folder) === root &&
      imageArchive.test(file) &&
      !nameOf(file).startsWith('k3s-airgap-images') &&
      !files.includes(`${folder}/${nameOf(file)}`),
  )

/** @throws ReleaseFilesError if the directory has no binary for the architecture */
export function releaseFiles(
  folder: string,
  files: readonly string[],
  arch: string,
  shared: readonly string[] = [],
): ReleaseFiles {
  const folderFiles = files.filter((file) => parentOf(file) === folder)
  const binary = folderFiles.find((file) => nameOf(file) === binaryNames[arch])
  if (binary === undefined)
    throw new ReleaseFilesError(
      `${folder} has no ${binaryNames[arch] ?? 'k3s'}, which hosts with ${arch} need`,
    )
  return {
    binary,
    images: imagesOf([...folderFiles, ...shared], arch),
    scripts: folderFiles.filter((file) => /^k3s-(killall|uninstall|agent-uninstall)\.sh$/.test(nameOf(file))),
  }
}

/** A checksum file of a release, such as `sha256sum-amd64.txt`. */
export interface ChecksumList {
  readonly path: string
  readonly text: string
}

export const entriesOf = ({ path, text }: ChecksumList) =>
  text.split('\n').flatMap((line) => {
    const [sum = '', name] = line.trim().split(/\s+\*?/)
    return name === undefined ? [] : [{ path: `${parentOf(path)}/${name}`, sum }]
  })

/** Returns the files that have an entry in a checksum file in their directory. */
export function listedFiles(lists: readonly ChecksumList[], files: readonly string[]): string[] {
  const listed = new Set(lists.flatMap(entriesOf).map(({ path }) => path))
  return files.filter((file) => listed.has(file))
}

/** Returns the files whose checksum does not match the listed one. */
export function alteredFiles(
  lists: readonly ChecksumList[],
  sums: readonly { readonly path: string; readonly sum: string }[],
): string[] {
  const expected = new Set(lists.flatMap(entriesOf).map(({ path, sum }) => `${sum} ${path}`))
  return sums.filter(({ path, sum }) => !expected.has(`${sum} ${path}`)).map(({ path }) => path)
}
