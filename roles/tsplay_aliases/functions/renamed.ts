import { pure } from 'tsplay'
import {
  kubeContainerdConfig,
  kubeDockerConfig,
  kubeRuntimeDriver,
  kubeRuntimeQuery,
} from 'tsplay/roles/cgroup_driver/functions/runtime.js'
import {
  kubeAllowsSsh,
  kubeFirewallPeers,
  kubeLoadBalancers,
  kubeMissingRules,
  kubeOutdatedRules,
  kubeUnknownPeers,
} from 'tsplay/roles/firewall/functions/firewall.js'
import { kubeCgroupDriver, kubeKubeletDriver } from 'tsplay/roles/kube_cluster/functions/cgroups.js'
import { kubeRunningServers } from 'tsplay/roles/kube_cluster/functions/hosts.js'
import { kubeKubeletLabels, kubeWantedLabels } from 'tsplay/roles/kube_cluster/functions/labels.js'
import {
  kubeAnswerErrors,
  kubeAnswers,
  kubeInventoryHosts,
  kubeNodeHosts,
  kubeOutsideServers,
} from 'tsplay/roles/kube_remove/functions/remove.js'
import { kubeNotCleaned } from 'tsplay/roles/kube_scale/functions/remove.js'
import {
  kubeStatusAnswers,
  kubeStatusHosts,
  kubeStatusIsNode,
} from 'tsplay/roles/kube_status/functions/status.js'
import { kubePodsAreDone } from 'tsplay/roles/kube_verify/functions/verify.js'
import { kubeBootFiles, kubeHostPackages, kubeKernelSettings } from 'tsplay/roles/node_prep/functions/host.js'

/** Former names that differ in more than the prefix. */
const former: Readonly<Record<string, string>> = {
  kube_status_probe: 'k3s_look',
  kube_status_query: 'k3s_says',
  kube_status_retry: 'k3s_says_too',
}

/** Wraps `vars` so that current names resolve to the old names that older role copies define, including in `hostvars`. */
function translate(vars: Readonly<Record<string, unknown>>): unknown {
  const read = (name: string): unknown => {
    if (name === 'hostvars')
      return new Proxy({}, { get: (_, host) => translate((vars.hostvars as never)[host]) })
    const earlier = vars[former[name] ?? name.replace(/^kube_/, 'k3s_')]
    return earlier === undefined ? vars[name] : earlier
  }
  return new Proxy({}, { get: (_, name) => read(String(name)) })
}

/** Adapts a function to the calling convention of older role copies, which pass `vars`. */
const renamed = (call: (input: never) => unknown) =>
  pure((vars: Readonly<Record<string, unknown>>) => call(translate(vars) as never))

export const k3sAllowsSsh = renamed(kubeAllowsSsh)
export const k3sAnswerErrors = renamed(kubeAnswerErrors)
export const k3sAnswers = renamed(kubeAnswers)
export const k3sBootFiles = renamed(kubeBootFiles)
export const k3sCgroupDriver = renamed(kubeCgroupDriver)
export const k3sContainerdConfig = renamed(kubeContainerdConfig)
export const k3sDockerConfig = renamed(kubeDockerConfig)
export const k3sFirewallPeers = renamed(kubeFirewallPeers)
export const k3sHostPackages = renamed(kubeHostPackages)
export const k3sInventoryHosts = renamed(kubeInventoryHosts)
export const k3sKernelSettings = renamed(kubeKernelSettings)
export const k3sKubeletDriver = renamed(kubeKubeletDriver)
export const k3sLabels = renamed(kubeKubeletLabels)
export const k3sLoadBalancers = renamed(kubeLoadBalancers)
export const k3sMissingRules = renamed(kubeMissingRules)
export const k3sNodeHosts = renamed(kubeNodeHosts)
export const k3sNotCleaned = renamed(kubeNotCleaned)
export const k3sOutdatedRules = renamed(kubeOutdatedRules)
export const k3sOutsideServers = renamed(kubeOutsideServers)
export const k3sPodsAreDone = renamed(kubePodsAreDone)
export const k3sRunningServers = renamed(kubeRunningServers)
export const k3sRuntimeDriver = renamed(kubeRuntimeDriver)
export const k3sRuntimeQuery = renamed(kubeRuntimeQuery)
export const k3sStatusAnswers = renamed(kubeStatusAnswers)
export const k3sStatusHosts = renamed(kubeStatusHosts)
export const k3sStatusIsNode = renamed(kubeStatusIsNode)
export const k3sUnknownPeers = renamed(kubeUnknownPeers)
export const k3sWantedLabels = renamed(kubeWantedLabels)
