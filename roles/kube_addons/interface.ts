import type { Problem } from 'tsplay/kit'
import type { PolicySupport } from 'tsplay/roles/lib/kubernetes/network-policies.js'
import type { DnsPlan } from 'tsplay/roles/lib/objects/dns.js'

export interface Params {
  /** The results of kube_manifest_file for the files that this run copies. Default: none. */
  k3s_manifest_files?: { results?: readonly { manifest?: object }[] }
  k3s_addons_has_helm?: boolean
  k3s_addons_helm?: { kubeconfig?: string; binary_path?: string } | null
  k3s_addons_prunes?: boolean
  k3s_addons_speaker?: string
  k3s_addons_dir?: string
  /** Null if the pod network enforces NetworkPolicies. */
  kube_policy_support?: PolicySupport | null

  /** The stage that read.yaml waits for. */
  kube_dns_stage: DnsPlan['stages'][number]

  /** Whether the run applies the objects of the inventory, and waits for the packaged charts. */
  kube_traefik_applies?: boolean
}

export interface Results {
  /** The charts and Jobs for which the run fails at its end. */
  kube_addon_failures: readonly (Problem | string)[]
}
