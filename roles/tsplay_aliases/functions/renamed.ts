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
import { k3sEnvironmentLines } from 'tsplay/roles/k3s_cluster/functions/settings.js'
import { kubeCgroupDriver, kubeKubeletDriver } from 'tsplay/roles/kube_cluster/functions/cgroups.js'
import { kubeRunningServers } from 'tsplay/roles/kube_cluster/functions/hosts.js'
import { kubeKubeletLabels, kubeWantedLabels } from 'tsplay/roles/kube_cluster/functions/labels.js'
import { kubeNodeHosts } from 'tsplay/roles/kube_remove/functions/remove.js'
import { kubeNotCleaned } from 'tsplay/roles/kube_scale/functions/remove.js'
import {
  kubeStatusAnswers,
  kubeStatusHosts,
  kubeStatusIsNode,
} from 'tsplay/roles/kube_status/functions/status.js'
import { kubePodsAreDone } from 'tsplay/roles/kube_verify/functions/verify.js'
import { kubeBootFiles, kubeHostPackages, kubeKernelSettings } from 'tsplay/roles/node_prep/functions/host.js'
import { kubeAnswerErrors, kubeAnswers, kubeInventoryHosts, kubeOutsideServers } from './former-decisions.js'

/** Former names that differ in more than the prefix. */
const legacyNames: Readonly<Record<string, string>> = {
  kube_status_probe: 'k3s_look',
  kube_status_query: 'k3s_says',
  kube_status_retry: 'k3s_says_too',
}

/** Wraps `vars` so that current names resolve to the old names that older role copies define, including in `hostvars`. */
function translate(vars: Readonly<Record<string, unknown>>): unknown {
  const read = (name: string): unknown => {
    if (name === 'hostvars')
      return new Proxy({}, { get: (_, host) => translate((vars.hostvars as never)[host]) })
    const legacyValue = vars[legacyNames[name] ?? name.replace(/^kube_/, 'k3s_')]
    return legacyValue === undefined ? vars[name] : legacyValue
  }
  return new Proxy({}, { get: (_, name) => read(String(name)) })
}

/** Adapts a function to the calling convention of older role copies, which pass `vars`. */
const withLegacyNames = (call: (input: never) => unknown) =>
  pure((vars: Readonly<Record<string, unknown>>) => call(translate(vars) as never))

export const k3sAllowsSsh = withLegacyNames(kubeAllowsSsh)
export const k3sAnswerErrors = withLegacyNames(kubeAnswerErrors)
export const k3sAnswers = withLegacyNames(kubeAnswers)
export const k3sBootFiles = withLegacyNames(kubeBootFiles)
export const k3sCgroupDriver = withLegacyNames(kubeCgroupDriver)
export const k3sContainerdConfig = withLegacyNames(kubeContainerdConfig)
export const k3sDockerConfig = withLegacyNames(kubeDockerConfig)
export const k3sEnvironmentGiven = withLegacyNames(k3sEnvironmentLines)
export const k3sFirewallPeers = withLegacyNames(kubeFirewallPeers)
export const k3sHostPackages = withLegacyNames(kubeHostPackages)
export const k3sInventoryHosts = withLegacyNames(kubeInventoryHosts)
export const k3sKernelSettings = withLegacyNames(kubeKernelSettings)
export const k3sKubeletDriver = withLegacyNames(kubeKubeletDriver)
export const k3sLabels = withLegacyNames(kubeKubeletLabels)
export const k3sLoadBalancers = withLegacyNames(kubeLoadBalancers)
export const k3sMissingRules = withLegacyNames(kubeMissingRules)
export const k3sNodeHosts = withLegacyNames(kubeNodeHosts)
export const k3sNotCleaned = withLegacyNames(kubeNotCleaned)
export const k3sOutdatedRules = withLegacyNames(kubeOutdatedRules)
export const k3sOutsideServers = withLegacyNames(kubeOutsideServers)
export const k3sPodsAreDone = withLegacyNames(kubePodsAreDone)
export const k3sRunningServers = withLegacyNames(kubeRunningServers)
export const k3sRuntimeDriver = withLegacyNames(kubeRuntimeDriver)
export const k3sRuntimeQuery = withLegacyNames(kubeRuntimeQuery)
export const k3sStatusAnswers = withLegacyNames(kubeStatusAnswers)
export const k3sStatusHosts = withLegacyNames(kubeStatusHosts)
export const k3sStatusIsNode = withLegacyNames(kubeStatusIsNode)
export const k3sUnknownPeers = withLegacyNames(kubeUnknownPeers)
export const k3sWantedLabels = withLegacyNames(kubeWantedLabels)
