import { pure } from 'tsplay'
import { fromYaml } from 'tsplay/kit'
import type { Chart } from 'tsplay/roles/kube_cluster/lib/types.js'

/** An item of `cluster_charts`, as the arguments of the module helm. */
export const kubeadmChart = pure(
  ({ name, chart, namespace, repo, version, values, spec = {} }: Chart, helm: string) => {
    // Helm never waits for a pod of its own, so `bootstrap` always holds.
    const other = Object.keys(spec).find((key) => key !== 'bootstrap')
    if (other !== undefined)
      throw new Error(`spec.${other} of the chart ${name} is for the Helm controller of k3s: remove it`)
    return {
      name,
      chart_ref: chart ?? name,
      release_namespace: namespace ?? 'default',
      create_namespace: true,
      release_values: (typeof values === 'string' ? fromYaml(values) : values) ?? {},
      ...(repo === undefined ? {} : { chart_repo_url: repo }),
      ...(version === undefined ? {} : { chart_version: version }),
      kubeconfig: '/etc/kubernetes/admin.conf',
      binary_path: helm,
    }
  },
)
