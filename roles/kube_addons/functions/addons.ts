import { pure } from 'tsplay'
import { readFile } from 'tsplay/kit'
import { kubeHasSteps } from 'tsplay/roles/kube_plan/functions/plan.js'

/** Whether the run joins, restarts or removes a node. */
export const kubeChangesNodes = pure(
  (
    plan: Parameters<typeof kubeHasSteps>[0] | null | undefined,
    departures?: { readonly departed: readonly unknown[]; readonly surplus: readonly unknown[] },
  ): boolean =>
    kubeHasSteps(plan ?? {}) ||
    (departures !== undefined && departures.departed.length + departures.surplus.length > 0),
)

/** Returns the error message for invalid addon settings. */
export const k3sAddonsProblem = pure(
  ({
    k3s_addons_invalid_sources: invalidSources,
    k3s_traefik_values: values,
    k3s_disabled: disabled,
  }: {
    k3s_addons_invalid_sources: readonly string[]
    k3s_traefik_values: unknown
    k3s_disabled: readonly string[]
  }) => {
    if (invalidSources.length > 0)
      return `cluster_manifests: each item must have one of file, url and objects, and can have sha256, namespace and state: ${invalidSources.join('; ')}`
    if (values !== null && disabled.includes('traefik'))
      return 'k3s_traefik_values has no effect, because k3s_disable disables Traefik: remove one of them'
    return 'cluster_charts requires k3s_helm_controller'
  },
)

/** Whether the etcd archive matches its checksum in SHA256SUMS. */
export const k3sEtcdctlIsGood = ({
  k3s_etcdctl_archive_stat: { stat },
  k3s_etcdctl_source_dir: folder,
  k3s_etcdctl_name: name,
}: {
  k3s_etcdctl_archive_stat: { stat: { exists: boolean; checksum?: string } }
  k3s_etcdctl_source_dir: string
  k3s_etcdctl_name: string
}) =>
  stat.exists &&
  readFile(`${folder}/SHA256SUMS`)
    .split('\n')
    .map((line) => line.split(/\s+\*?/))
    .some(([sum, file]) => sum === stat.checksum && file === `${name}.tar.gz`)
