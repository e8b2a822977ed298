import type { DnsPlan } from './lib/plan.js'

export interface Params {
  /** The stage that read.yaml waits for. */
  kube_dns_stage: DnsPlan['stages'][number]
}
