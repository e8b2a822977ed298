import type { Finding, Setting } from 'tsplay'
import { bool } from 'tsplay/kit'
import { knownValue } from './charts.js'
import { type Cluster, noEffect, refusal } from './cluster.js'

interface Feature {
  readonly setting: string
  isRequested(setting: Setting, run: Cluster['run']): boolean
  /** The role that implements it, and a file that earlier copies of that role lack. */
  readonly role: string
  readonly file: string
  /** A role of the runs that apply the setting. Other runs, such as a reset, only warn. */
  readonly appliedWith: string
}

const someItem =
  (test: (item: Readonly<Record<string, unknown>>) => unknown) =>
  (setting: Setting): boolean =>
    [knownValue(setting) ?? []].flat().some((item) => test(Object(item)))

const addonSettings = {
  cluster_charts: someItem((chart) => chart.values_files || chart.update_crds),
  cluster_manifests: someItem((manifest) => manifest.ignore_fields),
  discard_sources: someItem(Boolean),
  rerun_jobs: someItem(Boolean),
}

const features: readonly Feature[] = [
  ...Object.entries(addonSettings).map(([setting, isRequested]) => ({
    setting,
    isRequested,
    role: 'kube_addons',
    file: 'lib/input/chart-files.ts',
    appliedWith: 'kube_addons',
  })),
  ...['cluster_charts', 'cluster_manifests'].map((setting) => ({
    setting,
    isRequested: someItem((item) => item.state === 'initial' || ('username' in item && 'password' in item)),
    role: 'kube_addons',
    file: 'lib/handover/initial.ts',
    appliedWith: 'kube_addons',
  })),
  ...Object.entries({
    k3s_cluster: 'functions/snapshots.ts',
    k3s_server: 'tasks/backups.yaml',
    kubeadm_backup: 'tasks/list.yaml',
  }).map(
    ([role, file]): Feature => ({
      setting: 'cluster_backup_interval',
      isRequested: ({ value }) => value !== null,
      role,
      file,
      appliedWith: 'preflight',
    }),
  ),
  {
    setting: 'cluster_skip_unreachable',
    isRequested: ({ value }) => value !== null && bool.safeParse(value).data !== false,
    role: 'kube_plan',
    file: 'lib/rules/skipped.ts',
    appliedWith: 'kube_skip',
  },
  ...Object.entries({ kube_node: 'tasks/forced.yaml', kube_remove: 'tasks/drain.yaml' }).map(
    ([role, file]): Feature => ({
      setting: 'cluster_force_drain',
      // scale.yaml and replace.yaml pass it to earlier roles as `force`.
      isRequested: ({ value }, run) => bool.safeParse(value).data === true && !run.roles.has('kube_scale'),
      role,
      file,
      appliedWith: role,
    }),
  ),
  ...Object.entries({
    k3s_sqlite: 'tasks/export.yaml',
    kubeadm_backup: 'tasks/command.yaml',
    kube_backup: 'tasks/command.yaml',
  }).map(
    ([role, file]): Feature => ({
      setting: 'cluster_backup_command',
      isRequested: ({ value }) => value !== null,
      role,
      file,
      appliedWith: 'preflight',
    }),
  ),
  {
    setting: 'kubeconfig_server',
    isRequested: ({ value }) => value !== null,
    role: 'kube_kubeconfig',
    file: 'lib/address.ts',
    appliedWith: 'kube_kubeconfig',
  },
  {
    setting: 'print_kubeconfig',
    isRequested: ({ value }) => value === true,
    role: 'kube_kubeconfig',
    file: 'tasks/print.yaml',
    appliedWith: 'kube_kubeconfig',
  },
  {
    setting: 'firewall_web_enforce',
    isRequested: ({ value }) => value !== null && bool.safeParse(value).data !== false,
    role: 'firewall',
    file: 'tasks/web.yaml',
    appliedWith: 'preflight',
  },
]

/** Reports settings that are newer than the project's copy of their role. */
export const copyFindings = ({ settings, settingOf, run }: Cluster): Finding[] =>
  features.flatMap(({ setting, isRequested, role, file, appliedWith }) =>
    settings
      .filter((at) => at.name === setting && isRequested(at, run))
      .filter((at) => at.hosts.some((host) => settingOf(host, setting) === at))
      .flatMap((at) => {
        const copy = run.copyWithout(role, file)
        if (copy === undefined) return []
        return (run.roles.has(appliedWith) ? refusal : noEffect)(
          at,
          `${copy} replaces the shipped role ${role}, and does not support this value of '${setting}'`,
          `move it away, copy ${role} again, and repeat your changes`,
        )
      }),
  )
