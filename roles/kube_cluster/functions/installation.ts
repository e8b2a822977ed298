import { pure } from 'tsplay'
import type { Gathered } from 'tsplay/roles/lib/ownership/installations.js'
import type { Results } from '../interface.js'

type Installation = Results['kube_installation']

/** Converts the result of `setup` to that of kube_installation. Returns null if the facts are not sufficient. */
export const kubeInstallationIn = pure(({ facts, ...result }: Gathered = {}): Installation | null => {
  if (result.unreachable) return result as Installation
  if (!facts?.kube_identity?.has_k3s_facts) return null
  const { has_k3s_facts: _, ...others } = facts.kube_identity
  return { k3s: facts.k3s, ...others }
})
