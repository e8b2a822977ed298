import { pure } from 'tsplay'
import { type Problem, readFile, wrongSetting } from 'tsplay/kit'
import { kubeHasSteps } from 'tsplay/roles/kube_plan/functions/plan.js'

/** Whether the run joins, restarts or removes a node. */
export const kubeChangesNodes = pure(
  (
    plan: Parameters<typeof kubeHasSteps>[0] | null | undefined,
    members?: { readonly departed: readonly unknown[]; readonly last: readonly unknown[] },
  ): boolean =>
    kubeHasSteps(plan ?? {}) || (members !== undefined && members.departed.length + members.last.length > 0),
)

/** Whether the run creates the cluster. */
export const kubeCreatesCluster = pure(
  (
    plan?: {
      readonly batches?: readonly { readonly turns: readonly { readonly action: string }[] }[]
    } | null,
  ): boolean => plan?.batches?.some(({ turns }) => turns.some(({ action }) => action === 'create')) ?? false,
)

/**
 * Returns the argument `policy_support` of kube_objects.
 * @param isEnabled the value of `k3s_network_policy`, which the settings may lack
 */
export const k3sPolicySupport = pure(
  (isEnabled: boolean = true, settings: Readonly<Record<string, unknown>> = {}) =>
    isEnabled && String(settings['disable-network-policy']) !== 'true'
      ? null
      : {
          own_network: settings['flannel-backend'] === 'none',
          has_enforcer: false,
          unfit_hosts: [],
          remedy: 'Remove k3s_network_policy: false, or the option disable-network-policy, and apply',
        },
)

/** Returns the problems of the settings for objects and charts. */
export const kubeAddonProblems = pure(
  ({
    k3s_addons_invalid_sources: invalidSources,
    k3s_traefik_values: values,
    k3s_disabled: disabled = [],
    lacksController,
  }: {
    k3s_addons_invalid_sources: readonly string[]
    k3s_traefik_values: unknown
    k3s_disabled?: readonly string[]
    lacksController: boolean
  }): Problem[] =>
    [
      invalidSources.length > 0 &&
        wrongSetting(
          'cluster_manifests',
          `cluster_manifests has an invalid item: ${invalidSources.join('; ')}`,
          'Each item must have one of file, url and objects, and can have sha256, namespace, state and the list ignore_fields',
        ),
      values !== null &&
        disabled.includes('traefik') &&
        wrongSetting(
          'k3s_traefik_values',
          'k3s_traefik_values has no effect, because k3s_disable disables Traefik',
          'Remove one of them',
        ),
      typeof values === 'string' &&
        /!vault\S*\s+[|>"']|^sops:/m.test(values) &&
        wrongSetting(
          'k3s_traefik_values',
          'the text of k3s_traefik_values has encrypted values',
          'Write it as a mapping',
        ),
      lacksController &&
        wrongSetting(
          'k3s_helm_controller',
          'cluster_charts requires k3s_helm_controller',
          'Remove one of the two settings',
        ),
    ].filter((problem) => problem !== false),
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
