import { uncheckedLabel } from '../../cluster/marks.js'

/** The namespace of the pods. Every cluster has it, and it has no other pods. */
export const namespace = 'kube-node-lease'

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
  metadata: { name: `tsplay-network-check-${at}`, namespace, labels: { [uncheckedLabel]: 'network' } },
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

export interface StartedPods {
  readonly pods: readonly {
    readonly node: string
    readonly phase: string
    readonly address: string
    /** The last warning of its kubelet, if it has got no address in time. */
    readonly event: string | null
  }[]
  /** Why the cluster has refused the pods. */
  readonly refusal: string | null
}
