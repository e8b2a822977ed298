import type { Check } from './lib/checks.js'

export interface Params {
  /** The checks that the play runs. */
  kube_checks: readonly Check[]
  kube_failed_check: Check
  /** Whether the play has waited for the network plugin, if the inventory has one. Default: false. */
  kube_awaited_plugin?: boolean
}
