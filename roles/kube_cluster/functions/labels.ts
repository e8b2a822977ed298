import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { Hosts, HostVars, NodeObject, Taint, Text } from '../lib/types.js'

// The input key k3s_node_taints keeps its old name, because users' copies of older roles call these functions.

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
    ),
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

/** The label that marks a node that tsplay has cordoned. */
const cordonedBy = 'tsplay.dev/cordoned'

/** Kubernetes sets these taints itself, to report conditions. */
const isCondition = ({ key }: Taint): boolean => /^node(\.cloudprovider)?\.kubernetes\.io\//.test(key)

const asText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`

/** Returns a node's desired taints, including those of the distribution, or null if taints are not managed. */
export const kubeWantedTaints = pure(
  (input: {
    k3s_node_taints: readonly string[] | null
    kube_own_taints: Readonly<Record<string, boolean>>
    kube_listed_nodes?: readonly Pick<NodeObject, 'metadata' | 'spec'>[]
    kube_node_name?: string
  }) => {
    const { k3s_node_taints: listed, kube_own_taints: roleTaints } = input
    if (Object.keys(roleTaints).length === 0) return listed
    const node = input.kube_listed_nodes?.find(({ metadata }) => metadata.name === input.kube_node_name)
    const present = (node?.spec?.taints ?? []).filter((taint) => !isCondition(taint)).map(asText)
    const others = listed ?? present.filter((taint) => roleTaints[taint] !== false)
    return [...new Set([...others, ...Object.keys(roleTaints).filter((taint) => roleTaints[taint])])]
  },
)

/** Compares a node with the inventory. A node left cordoned by an interrupted upgrade or removal is marked to be uncordoned. */
export const kubeNodeChanges = pure(
  (input: {
    kube_listed_nodes: readonly Pick<NodeObject, 'metadata' | 'spec'>[]
    kube_node_name: string
    kube_wanted_labels: Readonly<Record<string, unknown>>
    k3s_node_taints: readonly string[] | null
  }) => {
    const node = input.kube_listed_nodes.find(({ metadata }) => metadata.name === input.kube_node_name)
    if (node === undefined) return { labels: {}, schedulable: false, differs: false }
    const { labels = {} } = node.metadata
    const schedulable = ['upgrade', 'removal'].includes(labels[cordonedBy] ?? '')
    const changed = Object.entries(input.kube_wanted_labels)
      .map(([key, value]) => [key, value === null ? null : String(value)] as const)
      .filter(([key, value]) => (labels[key] ?? null) !== value)
    if (schedulable) changed.push([cordonedBy, null])
    const taints = (node.spec?.taints ?? []).filter((taint) => !isCondition(taint)).map(asText)
    const wanted = input.k3s_node_taints ?? taints
    return {
      labels: Object.fromEntries(changed),
      schedulable,
      differs: changed.length > 0 || wanted.toSorted().join() !== taints.toSorted().join(),
    }
  },
)

/** Converts the result of kubeNodeChanges to the changed settings shown in the plan. */
export const kubeNodeSettings = pure(
  (input: {
    kube_listed_nodes: readonly Pick<NodeObject, 'metadata' | 'spec'>[]
    kube_node_name: string
    kube_node_changes: { labels: Readonly<Record<string, Text>>; schedulable: boolean }
    kube_taints: readonly string[] | null
  }) => {
    const { metadata, spec } = input.kube_listed_nodes.find(
      (node) => node.metadata.name === input.kube_node_name,
    )!
    const taints = (spec?.taints ?? []).filter((taint) => !isCondition(taint)).map(asText)
    const [before, after] = [taints, input.kube_taints ?? taints].map(
      (list) => list.toSorted().join(', ') || null,
    )
    return [
      ...Object.entries(input.kube_node_changes.labels)
        .filter(([key]) => key !== cordonedBy)
        .map(([key, value]) => ({
          name: `label ${key}`,
          before: metadata.labels?.[key] ?? null,
          after: value,
        })),
      ...(before === after ? [] : [{ name: 'taints', before, after }]),
      ...(input.kube_node_changes.schedulable ? [{ name: 'cordoned', before: 'true', after: 'false' }] : []),
    ]
  },
)
