import type { Finding, Setting } from 'tsplay'
import { type ArgumentOption, checkOption, editDistance, typedValue } from 'tsplay/kit'
import type { Cluster, Variable } from './cluster.js'
import { contentProblem, type Problem } from './content.js'
import { isInEffect } from './places.js'

/** cluster.yaml always runs these roles, although a condition guards them. */
const configuringRoles = ['node_prep', 'container_runtime', 'firewall', 'kubeadm_node']
const addonVariables = ['cluster_manifests', 'cluster_charts', 'cluster_namespaces', 'k3s_traefik_values']

/** Reports a wrong value. It is an error only if this run would fail at it, or would build a wrong cluster. */
export function valueFindings(setting: Setting, variable: Variable, cluster: Cluster): Finding[] {
  const { name, option } = variable
  // A secret is not decrypted for a check.
  if (setting.isComputed && option.no_log) return []
  const { value } = setting
  if (value === undefined || value === null) return []
  const types = name === 'distribution' ? [] : typeProblems(setting, option)
  const content =
    name === 'distribution' ? distributionProblem(setting, cluster) : contentProblem(name, setting)
  // The roles take these for an empty mapping.
  const isTolerated =
    /^(registries_config_yaml|k3s_traefik_values)$/.test(name) && /^(false|)$/.test(String(value))
  const problems: Problem[] =
    types.length > 0 ? types.map((message) => ({ message, isTolerated })) : content ? [content] : []
  return problems.map(({ message, hint, path, ...problem }) => {
    const isValidated = types.length > 0 && !option.context?.types && isValidatedInRun(variable, cluster)
    const isApplied = addonVariables.includes(name)
      ? cluster.appliesAddons
      : (cluster.appliesAll ||
          (name === 'k3s_version' && setting.isExtra && cluster.run.modules.has('k3s_upgrade_check'))) &&
        (types.length === 0 || option.context?.types !== undefined)
    const isError =
      !problem.isTolerated &&
      !setting.isComputed &&
      (isValidated || isApplied) &&
      isInEffect(setting, variable, cluster)
    return { message, hint, path, at: setting, code: 'bad-argument', severity: isError ? 'error' : 'warning' }
  })
}

function typeProblems({ name, value, isComputed }: Setting, option: ArgumentOption): string[] {
  const types = option.context?.types
  if (!types)
    return checkOption(
      name,
      { ...option, no_log: isComputed || option.no_log === true },
      typedValue(value, option),
    )
  const problems = types.map((type) => checkOption(name, { type }, value)[0])
  if (problems.includes(undefined)) return []
  return [problems[0]!.replace(/of type \w+/, `of type ${types.join(' or ')}`)]
}

function isValidatedInRun({ name, roles }: Variable, { run, appliesAll, settings }: Cluster): boolean {
  // The play of this role has no hosts without an address.
  if (roles.includes('api_vip') && !settings.some((setting) => setting.name === 'api_vip')) return false
  return run.validates(name) || (appliesAll && roles.some((role) => configuringRoles.includes(role)))
}

/** Inventories also use `distribution` for the operating system. */
const systems =
  /debian|ubuntu|centos|rhel|red ?hat|rocky|alma|fedora|suse|sles|alpine|arch|raspb|amazon|amzn|oracle|flatcar|coreos|nixos|linux|^el\d/i

function distributionProblem(setting: Setting, { run }: Cluster): Problem | undefined {
  const text = String(setting.value)
  if (setting.value === 'k3s' || setting.value === 'kubeadm') return undefined
  const isTypo = editDistance(text.toLowerCase(), 'kubeadm') <= 2
  if (!isTypo && (systems.test(text) || run.userReads('distribution'))) return undefined
  const shown = setting.isComputed || typeof setting.value !== 'string' ? '' : ` '${text}'`
  return {
    message: `the distribution${shown} is unknown`,
    hint: isTypo ? "did you mean 'kubeadm'?" : 'write k3s or kubeadm',
  }
}
