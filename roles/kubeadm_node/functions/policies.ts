import { pure } from 'tsplay'
import {
  enforcerAccount,
  enforcerPodsAdvice,
  needsEnforcer,
  policyQueueScript,
} from 'tsplay/roles/lib/kubeadm/network-policies.js'

export const kubeadmNeedsEnforcer = pure(needsEnforcer)

/** Returns the object with which init.sh marks a cluster that enforces policies, or an empty text. */
export const kubeadmEnforcerMark = pure((network: string, setting: boolean | null): string =>
  needsEnforcer(network) && setting !== false ? JSON.stringify(enforcerAccount) : '',
)

export const kubeadmQueueScript = pure((): string => policyQueueScript)

export const kubeadmEnforcerAdvice = pure((): string => enforcerPodsAdvice)
