import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import { wantedTaints } from 'tsplay/roles/lib/cluster/marks.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'

/** Returns a node's desired labels; `null` removes one. `cluster_node_labels` overrides the zone and region variables. */
export const kubeWantedLabels = pure(
  (input: {
    cluster_node_zone: Text
    cluster_zone_label: string
    cluster_node_region: Text
    kube_own_labels: Readonly<Record<string, string | null>>
    cluster_node_labels: Readonly<Record<string, unknown>>
  }) =>
    combine(
      input.cluster_node_zone === null ? {} : { [input.cluster_zone_label]: input.cluster_node_zone },
      input.cluster_node_region === null
        ? {}
        : { 'topology.kubernetes.io/region': input.cluster_node_region },
      input.kube_own_labels,
      input.cluster_node_labels,
    ) as Readonly<Record<string, Text>>,
)

/** Returns the inventory zone of each host, or null for a host without one. */
export const kubeZones = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<{ cluster_node_zone?: Text; cluster_node_labels?: Readonly<Record<string, unknown>> }>,
    label: string,
  ) =>
    Object.fromEntries(
      hosts.map((host) => {
        const { cluster_node_zone: nodeZone = null, cluster_node_labels: labels = {} } = hostvars[host]!
        const zone = Object.hasOwn(labels, label) ? labels[label] : nodeZone
        return [host, zone === null ? null : String(zone)]
      }),
    ),
)

const reserved = /^([^/]+\.)?(kubernetes|k8s)\.io\//
const allowed =
  /^(([^/]+\.)?(kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(zone|region)$|kubernetes\.io\/(hostname|arch|os)$)/

const needsApi = (key: string): boolean => reserved.test(key) && !allowed.test(key)

/** Returns the labels that can only be set through the API. */
export const kubeApiLabels = pure(
  ({ kube_wanted_labels: labels }: { kube_wanted_labels: Readonly<Record<string, unknown>> }) =>
    Object.fromEntries(Object.entries(labels).filter(([key]) => needsApi(key))),
)

/** Returns the labels that a node may register with. kubelet does not start with a reserved label. */
export const kubeKubeletLabels = pure(
  ({ kube_wanted_labels: labels }: { kube_wanted_labels: Readonly<Record<string, unknown>> }) =>
    Object.entries(labels)
      .filter(([key, value]) => value !== null && !needsApi(key))
      .map(([key, value]) => `${key}=${value}`),
)

/** Returns the taints that a node registers with, including those of the distribution, or null if taints are not managed. */
export const kubeWantedTaints = pure(
  (input: {
    cluster_node_taints: readonly string[] | null
    kube_own_taints: Readonly<Record<string, boolean>>
  }) => wantedTaints(input.cluster_node_taints, input.kube_own_taints),
)
