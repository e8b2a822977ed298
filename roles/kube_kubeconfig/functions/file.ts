import { pure } from 'tsplay'
import { kubeconfigProblem, kubeconfigText } from 'tsplay/roles/lib/access/file.js'
import type { TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Returns why the file on the controller is not a kubeconfig, or null. A missing file is an empty one. */
export const kubeKubeconfigProblem = pure(
  (input: { k3s_kubeconfig_stat: { stat?: { exists: boolean } }; k3s_kubeconfig_now: TaskResult }) => {
    const { text } = input.k3s_kubeconfig_now
    if (input.k3s_kubeconfig_stat.stat?.exists !== true) return null
    return typeof text === 'string' ? kubeconfigProblem(text) : 'it is not a text file'
  },
)

export const kubeKubeconfigText = pure(kubeconfigText)
