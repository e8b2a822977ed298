import { uncheckedLabel } from '../../cluster/marks.js'

/** A node in the check. */
export interface CheckedNode {
  readonly name: string
  /** Its host, if that is in the run and so can connect to other nodes. */
  readonly host: string | null
  readonly address: string
}

/**
 * Builds the pod of a node. Its image does not exist, and the kubelet may not pull it. The pod still gets a sandbox with an
 * address, whose kernel answers. It meets the Pod Security Standard `restricted`.
 */
export const podOf = ({ name }: CheckedNode, at: number, timeout: number): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: `tsplay-network-check-${at}`, labels: { [uncheckedLabel]: 'network' } },
  spec: {
    nodeName: name,
    // The pod of a killed run ends by itself, and so holds up no drain.
    activeDeadlineSeconds: 2 * timeout,
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 0,
    tolerations: [{ operator: 'Exists' }],
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'none',
        image: 'tsplay.invalid/none:0',
        imagePullPolicy: 'Never',
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
})

export interface StartedPod {
  readonly phase: string
  readonly address: string
  /** The last warning of its kubelet. */
  readonly event: string | undefined
}

/** Parses the output of start.sh. The pods are keyed by node name. */
export function readPods(lines: readonly string[]) {
  const rows = (kind: string) =>
    lines.filter((line) => line.startsWith(`${kind} `)).map((line) => line.split(' ').slice(1))
  const events = new Map(rows('event').map(([node, ...words]) => [node, words.join(' ')]))
  const pods = rows('pod').map(([node = '', phase = '', address = '']): [string, StartedPod] => [
    node,
    { phase, address, event: events.get(node) },
  ])
  return { pods: new Map(pods), refusal: rows('refused')[0]?.join(' ') }
}
