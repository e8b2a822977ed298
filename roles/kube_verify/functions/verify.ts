import { pure } from 'tsplay'

/** Whether a stage is complete: the server pods are running, or the client pods have finished. */
export const kubePodsAreDone = pure(
  ({
    kube_verify_stage: stage,
    kube_verify_pods: pods,
  }: {
    kube_verify_stage: string
    kube_verify_pods: readonly {
      status: { phase: string }
      metadata: { labels: Readonly<Record<string, string>> }
    }[]
  }) =>
    pods.every(({ status, metadata }) => {
      const done = stage === 'servers' ? 'Running' : 'Succeeded'
      const isServer = stage === 'clients' && metadata.labels.app === 'server'
      return isServer || status.phase === done || status.phase === 'Failed'
    }),
)
