import { pure } from 'tsplay'
import { fromYaml } from 'tsplay/kit'
import type { Chart } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Converts an item of `cluster_charts` to arguments for the helm module. */
export const kubeadmChart = pure(
  ({ name, chart, namespace, repo, version, values, spec = {} }: Chart, helm: string) => {
    // `bootstrap` is accepted and ignored: Helm runs on the server, so it needs no pod to install a chart.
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
