import { dirname } from 'node:path'
import { pure } from 'tsplay'
import { toYaml } from 'tsplay/kit'
import type { Hosts, HostVars, Settings, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'

const partsOf = (release: string): readonly number[] =>
  (/^v1\.(\d+)\.(\d+)/.exec(release) ?? [0, 99, 0]).slice(1).map(Number)

/** Whether a k3s release bundles containerd 2, which reads a different template file. */
export const k3sHasContainerd2 = pure(({ k3s_release: release }: { k3s_release: Text }) => {
  if (release === null) return true
  const [minor = 0, patch = 0] = partsOf(release)
  return minor > 32 || (minor === 32 && patch >= 2) || (minor === 31 && patch >= 6)
})

/** Returns the containerd config template, or null to use the k3s default. */
export const k3sContainerdTemplate = pure(
  ({
    containerd_config_template: template,
    containerd_config_extra: extra,
  }: {
    containerd_config_template: Text
    containerd_config_extra: Text
  }) => template ?? (extra === null ? null : `{{ template "base" . }}\n\n${extra.trimEnd()}\n`),
)

/** Returns the runtime settings for a k3s drop-in file, omitting settings that the user has configured elsewhere. */
export const k3sRuntimeSettings = pure(
  (input: {
    container_runtime: string
    k3s_snapshotter: Text
    k3s_default_runtime: Text
    cluster_pause_image: Text
    k3s_user_config: Settings
  }) => {
    const isEmbedded = input.container_runtime === 'k3s'
    const all = {
      snapshotter: isEmbedded ? input.k3s_snapshotter : null,
      'default-runtime': isEmbedded ? input.k3s_default_runtime : null,
      'pause-image': input.cluster_pause_image,
    }
    const used = Object.entries(all).filter(
      ([key, value]) => value !== null && input.k3s_user_config[key] === undefined,
    )
    return Object.fromEntries(used)
  },
)

/** Returns the files that earlier runs wrote and that are no longer needed. */
export const k3sRuntimeUnwanted = pure(
  (input: {
    container_runtime_managed_paths: readonly string[]
    container_runtime_files: readonly { dest: string; content: string }[]
    container_runtime_found?: TaskResult
  }) => {
    const wanted = new Set(input.container_runtime_files.map(({ dest }) => dest))
    return (input.container_runtime_found?.stdout_lines ?? []).filter(
      (path) => input.container_runtime_managed_paths.includes(path) && !wanted.has(path),
    )
  },
)

export const k3sRuntimeFolders = pure(
  (input: {
    container_runtime_files: readonly { dest: string; content: string }[]
    registry_files: readonly unknown[]
    k3s_config_dir: string
  }) => {
    const registries = input.registry_files.length === 0 ? [] : [`${input.k3s_config_dir}/registries.d`]
    const all = new Set([...input.container_runtime_files.map(({ dest }) => dirname(dest)), ...registries])
    return [...all].map((path) => ({ path, mode: path.startsWith('/etc') ? '0755' : '0700' }))
  },
)

/** Returns the NVIDIA RuntimeClass manifest if needed. k3s includes it since v1.29: https://github.com/k3s-io/k3s/issues/8700 */
export const k3sNvidiaClass = pure(
  (input: {
    k3s_is_first_server: boolean
    k3s_nodes: Hosts
    hostvars: HostVars<{ nvidia_runtime?: boolean }>
    k3s_release: Text
  }) => {
    const isWanted =
      input.k3s_is_first_server &&
      input.k3s_nodes.some((host) => input.hostvars[host]!.nvidia_runtime === true)
    if (!isWanted || input.k3s_release === null || partsOf(input.k3s_release)[0]! >= 29) return ''
    const runtimeClass = {
      apiVersion: 'node.k8s.io/v1',
      kind: 'RuntimeClass',
      metadata: { name: 'nvidia' },
      handler: 'nvidia',
    }
    return `${toYaml(runtimeClass)}\n`
  },
)
