import { budgetsOf } from '../kubernetes/budgets.js'
import type { KubeObject } from '../kubernetes/manifest.js'
import type { HeldPod } from './state.js'

/** A kubectl JSONPath that prints one line per pod. */
export const podColumns = [
  '{range .items[*]}{.metadata.namespace}',
  '{.metadata.name}',
  '{.spec.nodeName}',
  '{.status.phase}',
  '{.metadata.ownerReferences[0].kind}',
  '{.metadata.labels}{"\\n"}{end}',
].join('{"\\t"}')

type Budget = KubeObject & { readonly status?: { readonly disruptionsAllowed?: number } }

/** Parses the output of `podColumns`. A drain leaves the pods of DaemonSets, static pods and finished pods. */
export function heldPodsOf(lines: readonly string[], all: readonly Budget[]): HeldPod[] {
  const spent = all.filter(({ status }) => status?.disruptionsAllowed === 0)
  return lines.flatMap((line) => {
    const [namespace = '', name = '', node = '', phase = '', owner = '', labels] = line.split('\t')
    if (node === '' || ['Succeeded', 'Failed'].includes(phase) || ['DaemonSet', 'Node'].includes(owner))
      return []
    const metadata = { name, namespace, labels: JSON.parse(labels || '{}') }
    // The API evicts a pending pod regardless of its budget.
    const budgets = phase === 'Pending' ? [] : budgetsOf({ apiVersion: 'v1', kind: 'Pod', metadata }, spent)
    const pod = { node, name: `${namespace}/${name}`, controlled: owner !== '', budgets }
    return pod.controlled && budgets.length === 0 ? [] : [pod]
  })
}
