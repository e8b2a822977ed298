import { pure } from 'tsplay'
import { toYaml } from 'tsplay/kit'
import { k3sChannelRelease } from 'tsplay/roles/k3s_cluster/functions/release-choice.js'
import type { HostFacts, PodSecurity, ServiceFile } from 'tsplay/roles/k3s_cluster/lib/types.js'
import type { Settings, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

// These functions exist for users' copies of older roles. The shipped roles implement the same logic in vars/.

/** Returns the first release that is set: the requested, the inherited (from the servers), the channel's or the installed. */
export const k3sRelease = pure(
  (input: {
    k3s_version: Text
    k3s_channel: Text
    facts: HostFacts
    k3s_inherited_release?: Text
    k3s_channels?: { json?: { data?: readonly { id: string; latest?: string }[] } }
  }) =>
    input.k3s_version ??
    input.k3s_inherited_release ??
    k3sChannelRelease(input) ??
    input.facts.k3s.installed ??
    null,
)

/** Returns the service's files, except config.yaml. */
export const k3sServiceFiles = pure(
  (input: {
    k3s_openrc: boolean
    k3s_unit: string
    systemd_dir: string
    k3s_env_file: string
    k3s_config_dir: string
    k3s_registration_file: string
    k3s_is_server: boolean
    k3s_pod_security: PodSecurity | null
    k3s_admission_file: string
    k3s_files: Readonly<Record<string, string>>
    k3s_files_dir: string
  }): ServiceFile[] => {
    const { k3s_unit: unit } = input
    const service: ServiceFile[] = input.k3s_openrc
      ? [
          { src: 'openrc.ejs', dest: `/etc/init.d/${unit}`, mode: '0755', read: true },
          { src: 'logrotate.ejs', dest: `/etc/logrotate.d/${unit}`, mode: '0644', read: false },
        ]
      : [{ src: 'k3s.service.ejs', dest: `${input.systemd_dir}/${unit}.service`, mode: '0644', read: true }]
    const registration = `${input.k3s_config_dir}/config.yaml.d/${input.k3s_registration_file}`
    const hasAdmission = input.k3s_is_server && input.k3s_pod_security !== null
    return [
      ...service,
      { src: 'environment.ejs', dest: input.k3s_env_file, mode: '0600', read: true },
      { src: 'registration.yaml.ejs', dest: registration, mode: '0600', read: false },
      ...(hasAdmission
        ? [{ src: 'psa.yaml.ejs', dest: input.k3s_admission_file, mode: '0600', read: true }]
        : []),
      ...Object.entries(input.k3s_files).map(([name, content]) => ({
        src: 'file.ejs',
        dest: `${input.k3s_files_dir}/${name}`,
        mode: '0600',
        read: true,
        content,
      })),
    ]
  },
)

/** Returns the files that prepare a host. A file without lines is deleted. */
export const k3sHostFiles = pure(
  (input: {
    node_prep_loadable: readonly string[]
    node_prep_wanted: Settings
    node_prep_units: readonly string[]
    node_prep_interfaces: readonly string[]
    node_prep_drop_in: string
    node_prep_settings: Settings
    node_prep_is_selinux: boolean
    systemd_dir: string
    k3s_unit: string
    k3s_binary_path: string
  }) => {
    const interfaces = input.node_prep_interfaces.map((name) => `interface-name:${name}`).join(';')
    return [
      { path: '/etc/modules-load.d/tsplay-k3s.conf', lines: input.node_prep_loadable, mode: '0644' },
      {
        path: '/etc/sysctl.d/90-tsplay-k3s.conf',
        mode: '0644',
        lines: Object.entries(input.node_prep_wanted).map(([key, value]) => `${key} = ${value}`),
      },
      {
        path: '/etc/NetworkManager/conf.d/tsplay-k3s.conf',
        mode: '0644',
        lines: input.node_prep_units.includes('NetworkManager')
          ? ['[keyfile]', `unmanaged-devices=${interfaces}`]
          : [],
      },
      {
        path: input.node_prep_drop_in,
        mode: '0600',
        lines: Object.entries(input.node_prep_settings).map(([key, value]) => `${key}: ${value}`),
      },
      {
        path: `${input.systemd_dir}/${input.k3s_unit}.service.d/10-tsplay-selinux.conf`,
        mode: '0644',
        lines: input.node_prep_is_selinux
          ? ['[Service]', `ExecStartPre=-/sbin/restorecon -F ${input.k3s_binary_path}`]
          : [],
      },
    ]
  },
)

/** Returns the runtime's files. A header line marks them as tsplay's; files without it are never deleted. */
export const k3sRuntimeFiles = pure(
  (input: {
    container_runtime: string
    container_runtime_registries: string
    container_runtime_registries_file: string
    container_runtime_template: Text
    container_runtime_template_file: string
    container_runtime_settings: Settings
    container_runtime_drop_in: string
    container_runtime_class: string
    container_runtime_class_file: string
    container_runtime_header: string
  }) => {
    const isEmbedded = input.container_runtime === 'k3s'
    const settings = input.container_runtime_settings
    const hasSettings = Object.keys(settings).length > 0
    return [
      { content: input.container_runtime_registries, dest: input.container_runtime_registries_file },
      {
        content: (isEmbedded ? input.container_runtime_template : null) ?? '',
        dest: input.container_runtime_template_file,
      },
      { content: hasSettings ? `${toYaml(settings)}\n` : '', dest: input.container_runtime_drop_in },
      { content: input.container_runtime_class, dest: input.container_runtime_class_file },
    ]
      .filter(({ content }) => content.trim() !== '')
      .map(({ content, dest }) => ({ content: `${input.container_runtime_header}\n${content}`, dest }))
  },
)

/** Returns the settings that a node reads only when it registers. */
export const k3sRegistration = pure(
  (input: { k3s_labels: readonly string[]; k3s_node_taints: readonly string[] | null }) => ({
    ...(input.k3s_labels.length === 0 ? {} : { 'node-label+': input.k3s_labels }),
    ...((input.k3s_node_taints ?? []).length === 0 ? {} : { 'node-taint+': input.k3s_node_taints }),
  }),
)

export const k3sRuntimePackages = pure(
  (input: {
    container_runtime: string
    docker_packages: readonly string[]
    containerd_packages: readonly string[]
    crio_packages: readonly string[]
    k3s_snapshotter: Text
  }) => {
    const { container_runtime: runtime } = input
    if (runtime === 'k3s') return input.k3s_snapshotter === 'fuse-overlayfs' ? ['fuse-overlayfs'] : []
    const packages: Readonly<Record<string, readonly string[]>> = {
      docker: input.docker_packages,
      containerd: input.containerd_packages,
      crio: input.crio_packages,
    }
    return packages[runtime] ?? []
  },
)

const secretKeys = /token|secret|password|access-key|datastore-endpoint|vpn-auth(?!-file)|s3-proxy/

/** Whether config.yaml may contain a secret that no variable declares. */
export const k3sConfigSecret = pure(
  (input: { k3s_token_given: boolean; k3s_user_config: Settings }) =>
    !input.k3s_token_given || Object.keys(input.k3s_user_config).some((key) => secretKeys.test(key)),
)

/** Converts the lines that earlier copies of k3s_service register to fields of the k3s_service_state module. */
export const k3sStateOfLines = pure((result?: { stdout_lines?: readonly string[] }) => {
  if (!result?.stdout_lines) return null
  const [digest, loaded, stage] = result.stdout_lines
  return { outdated: digest !== loaded, ready: stage === 'ready' }
})
