import { pure } from 'tsplay'
import type { Turn } from 'tsplay/roles/lib/plan/turns.js'

/** Returns the conditions of a turn as arguments of k8s_wait. `since` is the start of the kubelet, by the clock of its host. */
export const kubeWaitArguments = pure(({ wait }: Turn, since: number | null) => ({
  ...wait!.until,
  ...(since !== null && wait!.until.ready === true && { since }),
  sleep: 0.5,
}))
