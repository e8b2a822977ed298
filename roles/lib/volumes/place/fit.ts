import { sumBy } from 'tsplay/kit'
import { demandsOf, suits } from '../../applications/placement.js'
import { meetsAffinity } from '../../kubernetes/affinity.js'
import { claimsOf, fullName } from '../../kubernetes/api/fields.js'
import type { Container, Pod, PodTerm, Term } from '../../kubernetes/api/kinds.js'
import { type Labels, selects } from '../../kubernetes/selectors.js'

/** A node with the pods that it has, or will get. */
export interface Candidate {
  readonly name: string
  readonly labels: Labels
  /** As `key=value:Effect`. */
  readonly taints: readonly string[]
  /** Unknown before it has joined. */
  readonly allocatable?: Labels | undefined
  readonly pods: Pod[]
}

const factors: Readonly<Record<string, number>> = {
  m: 1e-3,
  ...Object.fromEntries([...'kMGTPE'].map((unit, at) => [unit, 1000 ** (at + 1)])),
  ...Object.fromEntries([...'KMGTPE'].map((unit, at) => [`${unit}i`, 1024 ** (at + 1)])),
}

/** Reads a quantity of Kubernetes, such as `250m` or `1Gi`. */
function amountOf(quantity = '0'): number {
  const [, number, unit = ''] = /^(.*?)([a-zA-Z]i?)?$/.exec(String(quantity))!
  return Number(number) * (factors[unit] ?? 1)
}

function requestOf({ spec }: Pod, resource: string): number {
  const own = ({ resources }: Container): number => amountOf(resources?.requests?.[resource])
  return Math.max(sumBy(spec?.containers ?? [], own), ...(spec?.initContainers ?? []).map(own))
}

function lackedResource(pods: readonly Pod[], { allocatable, pods: present }: Candidate): string | undefined {
  const containers = pods.flatMap(({ spec }) => [
    ...(spec?.containers ?? []),
    ...(spec?.initContainers ?? []),
  ])
  return (
    allocatable ? containers.flatMap(({ resources }) => Object.keys(resources?.requests ?? {})) : []
  ).find(
    (resource) =>
      sumBy([...present, ...pods], (pod) => requestOf(pod, resource)) >
      amountOf(allocatable![resource]) * (1 + 1e-9),
  )
}

/** A selector of namespaces counts as all of them, because their labels are not read. */
const matches = (
  { labelSelector, namespaces, namespaceSelector }: PodTerm,
  owner: Pod,
  { metadata }: Pod,
): boolean =>
  (namespaceSelector !== undefined ||
    (namespaces?.length ? namespaces : [owner.metadata.namespace]).some(
      (each) => each === metadata.namespace,
    )) &&
  selects(labelSelector, metadata.labels ?? {})

const termsOf = ({ spec }: Pod, kind: 'podAffinity' | 'podAntiAffinity'): readonly PodTerm[] =>
  spec?.affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? []

/** @param moving the pods that move with it, including itself */
function brokenPodRule(
  pod: Pod,
  moving: readonly Pod[],
  node: Candidate,
  all: readonly Candidate[],
): string | undefined {
  const neighbours = ({ topologyKey: key }: PodTerm): Pod[] =>
    all.flatMap(({ labels, pods }) =>
      labels[key] !== undefined && labels[key] === node.labels[key] ? pods : [],
    )
  const rival =
    termsOf(pod, 'podAntiAffinity').flatMap((term) =>
      neighbours(term).filter((other) => matches(term, pod, other)),
    )[0] ??
    node.pods.find((other) => termsOf(other, 'podAntiAffinity').some((term) => matches(term, other, pod)))
  if (rival) return `has ${fullName(rival)}, which an anti-affinity keeps apart`
  const isAlone = termsOf(pod, 'podAffinity').some(
    (term) => ![...neighbours(term), ...moving].some((other) => matches(term, pod, other)),
  )
  return isAlone ? `lacks the pods that ${fullName(pod)} has an affinity to` : undefined
}

/**
 * Says why the scheduler would not put these pods on a node, or returns undefined. It is an estimate.
 * @param all the nodes that stay, without the pods that move
 * @param pinned the node affinities of the volumes that do not move, by PVC
 */
export function unfitReason(
  pods: readonly Pod[],
  node: Candidate,
  all: readonly Candidate[],
  pinned: ReadonlyMap<string, readonly Term[]>,
): string | undefined {
  for (const pod of pods) {
    const demands = demandsOf(pod)
    if (!suits(demands, { ...node, taints: [] }))
      return `does not meet the node selector or affinity of ${fullName(pod)}`
    const taint = node.taints.find((each) => !suits(demands, { ...node, taints: [each] }))
    if (taint) return `has the taint ${taint}`
    const other = claimsOf(pod).find((claim) => pinned.has(claim) && !meetsAffinity(pinned.get(claim)!, node))
    if (other) return `cannot mount ${other}, which ${fullName(pod)} needs too`
    const broken = brokenPodRule(pod, pods, node, all)
    if (broken) return broken
  }
  const resource = lackedResource(pods, node)
  return resource && `has too little ${resource} left`
}
