import { combine, optionText, toYaml } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import {
  type AdoptionRequest,
  additionProblem,
  type Candidate,
  missingVariables,
  releaseProblem,
} from './adoption.js'
import { isEmpty, isSame, omit } from './data.js'

/** The host-specific variables, which must never become group variables. */
export const hostVariables = ['kubeadm_hostname', 'cluster_node_ip', 'kubeadm_advertise_address']
const serverVariableNames = [
  'kubeadm_patches',
  'kubeadm_kubelet_config',
  'kubeadm_kubelet_args',
  'kubeadm_schedulable',
]
const installVariableNames = ['kubeadm_install', 'kubeadm_bin_dir', 'container_runtime', 'cgroup_driver']

/** Formats the missing variables as inventory YAML: shared ones under `vars`, the rest under `hosts`. */
function inventoryLines(missing: readonly { host: string; variables: Settings }[]): string {
  const isShared = (name: string): boolean =>
    [...serverVariableNames, ...installVariableNames].includes(name)
      ? missing.length > 1 &&
        missing.every(({ variables }) => isSame(variables[name], missing[0]!.variables[name]))
      : !hostVariables.includes(name)
  const names = missing.flatMap(({ variables }) => Object.keys(variables))
  const [shared, perHost] = [names.filter(isShared), names.filter((name) => !isShared(name))]
  const vars = combine(...missing.map(({ variables }) => omit(variables, perHost))) as Settings
  const hosts = missing
    .map(({ host, variables }) => [host, omit(variables, shared)] as const)
    .filter(([, variables]) => !isEmpty(variables))
  const lines = {
    ...(isEmpty(vars) ? {} : { vars }),
    ...(hosts.length > 0 ? { hosts: Object.fromEntries(hosts) } : {}),
  }
  const text = toYaml(lines)
  return /SECRET-\w{4}/.test(text)
    ? `${text}\nReplace each SECRET-… by its value in the files of the node`
    : text
}

function roleProblem({ reading: { settings }, wanted }: Candidate): string[] {
  return settings.server === wanted.server
    ? []
    : [`it is ${settings.server ? 'a server' : 'an agent'}: move it to that group`]
}

/** Returns an error message if the nodes cannot be adopted, otherwise null. */
export function refusalOf(request: AdoptionRequest): string | null {
  const { candidates, discard, mode } = request
  const messagesPerHost = (getProblems: (candidate: Candidate) => readonly string[]): string[] =>
    candidates.flatMap((candidate) => getProblems(candidate).map((text) => `${candidate.host}: ${text}`))
  const obstacles = messagesPerHost((candidate) => [
    ...roleProblem(candidate),
    ...releaseProblem(candidate, request),
    ...candidate.reading.obstacles,
  ])
  if (obstacles.length > 0)
    return ['tsplay cannot adopt these nodes. Nothing was changed', ...obstacles].join('\n')
  const results = candidates.map((candidate) => ({
    host: candidate.host,
    ...missingVariables(candidate, request),
  }))
  const missing = results.map(({ host, fixed, settings }) => ({
    host,
    variables: combine(discard ? {} : settings, fixed) as Settings,
  }))
  const losses =
    discard || mode === 'scale'
      ? []
      : messagesPerHost((candidate) => [...candidate.reading.losses, ...additionProblem(candidate, request)])
  const lacksLines = missing.some(({ variables }) => !isEmpty(variables))
  if (!lacksLines && losses.length === 0) return null
  const fixed = [...new Set(results.flatMap((result) => Object.keys(result.fixed)))]
  const canDiscard = losses.length > 0 || (!discard && results.some(({ settings }) => !isEmpty(settings)))
  const kept = fixed.map((name) => (name === 'kubeadm_cluster_config' ? 'the location of etcd' : name))
  return [
    'tsplay has not configured these nodes, and the inventory differs from their settings. Nothing was changed',
    ...losses,
    ...(lacksLines
      ? [
          'Merge these lines into the inventory, or write a new one with tsplay init --from SERVER:',
          inventoryLines(missing),
        ]
      : []),
    ...(canDiscard
      ? [
          `${optionText('discard_settings')} accepts the changes${kept.length > 0 ? `, except for ${kept.join(', ')}` : ''}`,
        ]
      : []),
  ].join('\n')
}
