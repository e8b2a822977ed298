import { basename } from 'node:path'
import { decision } from './decision.js'

/** The files of a release, and where a host has them. */
export const k3sReleaseCopies = decision(
  ['k3s_files_of_release', 'k3s_release_path', 'k3s_is_release', 'k3s_images', 'k3s_data_dir', 'k3s_bin_dir'],
  (vars) => {
    const { binary, scripts } = vars.k3s_files_of_release
    const copies = (files: readonly string[], directory: string, mode: string) =>
      files.map((src) => ({ src, dest: `${directory}/${basename(src)}`, mode }))
    return [
      { src: binary, dest: vars.k3s_release_path, mode: '0755', validate: vars.k3s_is_release },
      ...copies(vars.k3s_images, `${vars.k3s_data_dir}/agent/images`, '0644'),
      ...copies(scripts, vars.k3s_bin_dir, '0755'),
    ]
  },
)

/** The sandbox image of containerd and CRI-O; empty: it is not changed. The images of a release lack their default. */
export const k3sPauseImage = decision([], (vars): string => {
  const configured = /^\s*sandbox(?:_image)?\s*=\s*["']([^"']+)/m.exec(
    vars.cgroup_containerd_file?.text ?? '',
  )?.[1]
  const isDefault = configured === undefined || /^(registry\.k8s\.io|k8s\.gcr\.io)\//.test(configured)
  return vars.k3s_pause_image ?? (vars.airgap_dir && isDefault ? 'docker.io/rancher/mirrored-pause:3.6' : '')
})

/** The URL of the directory with the files of the release. */
export const k3sReleaseUrl = decision(['k3s_release'], (vars) => {
  const mirror = (vars.k3s_mirror ?? 'https://github.com/k3s-io/k3s/releases/download').replace(/\/+$/, '')
  const release = vars.k3s_release ?? ''
  return (/\{(version|tag)\}/.test(mirror) ? mirror : `${mirror}/{version}`)
    .replaceAll('{version}', encodeURIComponent(release))
    .replaceAll('{tag}', release.replace('+', '-'))
})
