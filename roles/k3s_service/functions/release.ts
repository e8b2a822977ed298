import { basename } from 'node:path'
import { ModuleFailure, pure } from 'tsplay'
import { wrongSetting } from 'tsplay/kit'
import type { Download } from 'tsplay/roles/kube_cluster/interface.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import { entriesOf, releaseFiles } from 'tsplay/roles/lib/k3s/release-files.js'

/** Returns the source, destination and mode of each release file to copy. */
export const k3sReleaseCopies = pure(
  (input: {
    k3s_airgap_files: { binary: string; scripts: readonly string[] }
    k3s_release_path: string
    k3s_validate_command: string
    k3s_images: readonly string[]
    k3s_data_dir: string
    k3s_bin_dir: string
  }): { src: string; dest: string; mode: string; validate?: string }[] => {
    const { binary, scripts } = input.k3s_airgap_files
    const copies = (files: readonly string[], directory: string, mode: string) =>
      files.map((src) => ({ src, dest: `${directory}/${basename(src)}`, mode }))
    return [
      { src: binary, dest: input.k3s_release_path, mode: '0755', validate: input.k3s_validate_command },
      ...copies(input.k3s_images, `${input.k3s_data_dir}/agent/images`, '0644'),
      ...copies(scripts, input.k3s_bin_dir, '0755'),
    ]
  },
)

/** Returns the base URL for downloading the release's files. */
export const k3sReleaseUrl = pure((input: { k3s_release: Text; k3s_mirror?: string }) => {
  const mirror = (input.k3s_mirror ?? 'https://github.com/k3s-io/k3s/releases/download').replace(/\/+$/, '')
  const release = input.k3s_release ?? ''
  return (/\{(version|tag)\}/.test(mirror) ? mirror : `${mirror}/{version}`)
    .replaceAll('{version}', encodeURIComponent(release))
    .replaceAll('{tag}', release.replace('+', '-'))
})

/**
 * Lists the files of a release for `airgap_dir`. Each binary comes last, so that no run accepts an unfinished download.
 * @param lists the checksum file of each architecture
 */
export const k3sDownloads = pure(
  (
    url: string,
    root: string,
    release: string,
    lists: readonly { item: string; content?: string }[],
  ): Download[] =>
    lists.flatMap(({ item: arch, content = '' }) => {
      const folder = basename(root) === release ? root : `${root}/${release}`
      const list = `${url}/sha256sum-${arch}.txt`
      const sums = new Map(entriesOf({ path: list, text: content }).map(({ path, sum }) => [path, sum]))
      const { binary, images } = releaseFiles(url, [...sums.keys()], arch)
      if (images.length === 0)
        throw new ModuleFailure(
          wrongSetting('k3s_mirror', `${list} lists no archive of images: check k3s_mirror`),
        ).coded('release-files')
      const download = (file: string) => ({ url: file, dest: `${folder}/${basename(file)}` })
      return [
        download(list),
        ...[...images, binary].map((file) => ({ ...download(file), sha256: sums.get(file)! })),
      ]
    }),
)
