import { decision } from './decision.js'
import type { ServiceFile } from './value-types.js'

/** What the installer of k3s would keep of its own environment, and what the user adds. Of two lines for a name, the last counts. */
export const k3sEnvironmentGiven = decision(['extra_install_envs', 'extra_service_envs'], (vars) => [
  ...Object.entries(vars.extra_install_envs)
    .filter(([name]) => /^(K3S|CONTAINERD|KINE)_/.test(name) || /^(https?|no)_proxy$/i.test(name))
    .map(([name, value]) => `${name}=${value}`),
  ...vars.extra_service_envs,
])

/** What a cluster reaches without a proxy: itself. */
export const k3sUnproxied = decision(
  ['k3s_nodes', 'hostvars', 'api_endpoint', 'k3s_cluster_cidrs', 'k3s_service_cidrs', 'k3s_server_settings'],
  (vars) => {
    const nodes = vars.k3s_nodes.flatMap((host) => {
      const { k3s_node_ip: nodeIp, ansible_host: address } = vars.hostvars[host]!
      return [...(nodeIp ?? '').split(','), address ?? host]
    })
    const domain = vars.k3s_server_settings['cluster-domain'] ?? 'cluster.local'
    const all = [
      ...['localhost', '127.0.0.0/8', '::1'],
      ...nodes,
      vars.api_endpoint,
      ...vars.k3s_cluster_cidrs,
      ...vars.k3s_service_cidrs,
      ...['.svc', `.${domain}`],
    ]
    return [...new Set(all.map((entry) => entry.trim()).filter((entry) => entry !== ''))]
  },
)

/** The files of the service, but for config.yaml. */
export const k3sServiceFiles = decision(
  [
    'k3s_openrc',
    'k3s_unit',
    'systemd_dir',
    'k3s_env_file',
    'k3s_config_dir',
    'k3s_registration_file',
    'k3s_is_server',
    'k3s_pod_security',
    'k3s_admission_file',
    'k3s_files',
    'k3s_files_dir',
  ],
  (vars): ServiceFile[] => {
    const { k3s_unit: unit } = vars
    const service: ServiceFile[] = vars.k3s_openrc
      ? [
          { src: 'openrc.ejs', dest: `/etc/init.d/${unit}`, mode: '0755', read: true },
          { src: 'logrotate.ejs', dest: `/etc/logrotate.d/${unit}`, mode: '0644', read: false },
        ]
      : [{ src: 'k3s.service.ejs', dest: `${vars.systemd_dir}/${unit}.service`, mode: '0644', read: true }]
    const registration = `${vars.k3s_config_dir}/config.yaml.d/${vars.k3s_registration_file}`
    const hasAdmission = vars.k3s_is_server && vars.k3s_pod_security !== null
    return [
      ...service,
      { src: 'environment.ejs', dest: vars.k3s_env_file, mode: '0600', read: true },
      { src: 'registration.yaml.ejs', dest: registration, mode: '0600', read: false },
      ...(hasAdmission
        ? [{ src: 'psa.yaml.ejs', dest: vars.k3s_admission_file, mode: '0600', read: true }]
        : []),
      ...Object.entries(vars.k3s_files).map(([name, content]) => ({
        src: 'file.ejs',
        dest: `${vars.k3s_files_dir}/${name}`,
        mode: '0600',
        read: true,
        content,
      })),
    ]
  },
)

/** Whether k3s must restart: something that it reads at its start has changed since, or in this run. */
export const k3sRestart = decision([], (vars) => {
  const [wanted, loaded] = vars.k3s_loaded!.stdout_lines!
  if (vars.k3s_started_early) return wanted !== loaded
  const hostFiles = [
    ...(vars.node_prep_written?.results ?? []).map(({ changed, item }) => ({ changed, path: item.path })),
    ...(vars.node_prep_gone?.results ?? []).map(({ changed, item }) => ({ changed, path: item })),
  ]
  return (
    wanted !== loaded ||
    [
      vars.k3s_config_file,
      vars.k3s_copied?.results?.[0],
      vars.k3s_fetched,
      vars.k3s_runtime_files,
      vars.k3s_runtime_gone,
    ].some((result) => result?.changed === true) ||
    (vars.k3s_unit_files?.results ?? []).some(({ changed, item }) => changed && item.read) ||
    vars.k3s_nvidia?.stdout === 'unseen' ||
    hostFiles.some(({ changed, path }) => changed && /\/config\.yaml\.d\/|\.service\.d\//.test(path))
  )
})

/** k3s keeps its own containerd and kubelet in step, unless it is told otherwise. */
export const k3sDriversMayDiffer = decision(
  ['container_runtime', 'cgroup_driver', 'k3s_kubelet_driver'],
  (vars) =>
    vars.container_runtime !== 'k3s' ||
    vars.cgroup_driver !== 'auto' ||
    vars.k3s_kubelet_driver !== null ||
    (vars.containerd_config_template ?? vars.containerd_config_extra ?? null) !== null,
)

/** A node that runs one release, or ran it until an upgrade was interrupted, and is to run another. */
export const k3sChangesRelease = decision(
  ['k3s_from_release', 'k3s_left_release', 'k3s_release', 'facts'],
  (vars) => {
    const { k3s_from_release: from, k3s_release: to } = vars
    const runs = vars.facts.k3s.service === 'active' || vars.k3s_left_release !== null
    return from !== null && runs && to !== null && from !== to
  },
)

const minorOf = (release: string | null) => (release ?? '').split('.').slice(0, 2).join('.')

/** Whether pods leave the node before k3s restarts. */
export const k3sDrains = decision(
  [
    'k3s_is_node',
    'k3s_members',
    'k3s_changes_release',
    'facts',
    'k3s_upgrade_drain',
    'k3s_from_release',
    'k3s_release',
  ],
  (vars) => {
    if (!vars.k3s_is_node || vars.k3s_members.length < 2) return false
    // An interrupted upgrade had drained it.
    if (vars.k3s_left_before === true) return true
    if (!vars.k3s_changes_release || vars.facts.k3s.service !== 'active') return false
    const { k3s_upgrade_drain: drain } = vars
    return (
      drain === 'always' || (drain === 'auto' && minorOf(vars.k3s_from_release) !== minorOf(vars.k3s_release))
    )
  },
)

/** Whether a server can be asked about this node: the first servers of a cluster may have no API yet. */
export const k3sCanAsk = decision(
  ['k3s_is_node', 'k3s_kubectl_host', 'inventory_hostname', 'k3s_is_server', 'hostvars'],
  (vars) => {
    if (vars.k3s_kubectl_host === vars.inventory_hostname) return true
    if (!vars.k3s_is_node) return false
    return (
      !vars.k3s_is_server || vars.hostvars[vars.k3s_kubectl_host]!.k3s_own_facts?.k3s.service === 'active'
    )
  },
)

/** Why k3s does not run, and what to do. */
export const k3sFailure = decision(['k3s_unit', 'k3s_from_release'], (vars) => {
  const { msg, stderr } = vars.ansible_failed_result ?? {}
  // k3s was not touched, and the message names the pods.
  if (msg?.startsWith('could not drain')) return msg
  const last = (stderr ?? '').trim().split('\n').at(-1)!
  return [
    `${(msg ?? `${vars.k3s_unit} does not run`).split('\n')[0]}${last === '' ? '' : `: ${last}`}`,
    ...(vars.k3s_said?.text ?? []),
    ...(vars.k3s_rolled_back?.changed === true ? [`k3s ${vars.k3s_from_release} runs again`] : []),
    'Nothing else was changed. Once this is repaired, the same command continues from here.',
  ].join('\n  ')
})

const secrets = /token|secret|password|access-key|datastore-endpoint|vpn-auth(?!-file)|s3-proxy/

/** Whether the text of config.yaml is hidden: a secret that the user has put there has no variable to be known by. */
export const k3sConfigSecret = decision(
  ['k3s_token_given', 'k3s_user_config'],
  (vars) => !vars.k3s_token_given || Object.keys(vars.k3s_user_config).some((key) => secrets.test(key)),
)
