import type { Setting } from 'tsplay'
import { didYouMean, fromYaml, isMapping } from 'tsplay/kit'
import { isAgentLimit } from '../cluster/batches.js'
import { isList, strayWord } from '../ownership/k3s/flags.js'

export interface Problem {
  readonly message: string
  readonly hint?: string
  /** The word of the value to mark. */
  readonly path?: readonly string[]
  /** Whether a run can still have the intended result. */
  readonly isTolerated?: boolean
}

/** Checks what a type cannot express: YAML in text, the flags of k3s, labels and taints. */
export function contentProblem(name: string, setting: Setting): Problem | undefined {
  if (/^extra_(server|agent)_args$/.test(name)) return flagsProblem(setting)
  if (/^(server|agent)_config_yaml$/.test(name)) return mappingProblem(setting, configProblem)
  if (name === 'registries_config_yaml') return mappingProblem(setting, registriesProblem)
  if (name === 'k3s_version') return versionProblem(setting)
  if (name === 'cluster_agents_at_once') return limitProblem(setting)
  // charts.ts reads their text, with the rules of Helm.
  if (name === 'k3s_traefik_values' && typeof setting.value !== 'string') return mappingProblem(setting)
  if (name === 'cluster_node_taints') return taintsProblem(setting)
  if (name === 'cluster_node_labels') return labelsProblem(setting)
  return undefined
}

/** The syntax of Kubernetes. A kubelet does not start with any other label or taint. */
const word = '[A-Za-z0-9](?:[-\\w.]{0,61}[A-Za-z0-9])?'
const key = `(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?/)?${word}`
const taint = new RegExp(`^${key}(?:=(?:${word})?)?:(?:NoSchedule|PreferNoSchedule|NoExecute)$`)
const label = new RegExp(`^${key}=(?:${word})?$`)
const wordHint = 'a name or value has up to 63 letters, digits, dashes, dots and underscores'

function taintsProblem({ name, value }: Setting): Problem | undefined {
  const wrong = Array.isArray(value) ? value.find((each) => !taint.test(String(each))) : undefined
  if (wrong === undefined) return undefined
  return {
    message: `'${wrong}' in '${name}' is not a taint`,
    path: [String(wrong)],
    hint: `write key=value:Effect, with NoSchedule, PreferNoSchedule or NoExecute; ${wordHint}`,
  }
}

function labelsProblem({ name, value }: Setting): Problem | undefined {
  const wrong = Object.entries(isMapping(value) ? value : {})
    .map(([each, text]) => `${each}=${text ?? ''}`)
    .find((each) => !label.test(each))
  return wrong === undefined
    ? undefined
    : { message: `'${wrong}' in '${name}' is not a label`, path: wrong.split('=', 1), hint: wordHint }
}

function mappingProblem(
  { name, value }: Setting,
  entryProblem?: (name: string, key: string, value: unknown) => Problem | undefined,
): Problem | undefined {
  let data: unknown
  try {
    data = (typeof value === 'string' ? fromYaml(value) : value) ?? {}
  } catch {
    // The message of the parser would quote the text, which may have secrets.
    return { message: `the text of '${name}' is not valid YAML` }
  }
  if (!isMapping(data))
    return {
      message: `variable '${name}' must be a mapping, or YAML text with one`,
      hint: 'write key: value',
    }
  return Object.entries(data)
    .map(([key, each]) => entryProblem?.(name, key, each))
    .sort((a, b) => Number(a?.isTolerated ?? false) - Number(b?.isTolerated ?? false))[0]
}

function configProblem(name: string, key: string, value: unknown): Problem | undefined {
  // A server only logs an unknown key, so a cluster that tsplay has adopted may have one.
  if (/^[a-z\d-]+(_[a-z\d-]+)+$/.test(key))
    return {
      message: `k3s has no setting '${key}'`,
      path: [key],
      hint: `did you mean '${key.replaceAll('_', '-')}'?`,
      isTolerated: true,
    }
  if (!isList(key.replace(/\+$/, '')) || ![value].flat().some(isMapping)) return undefined
  return {
    message: `${key} in '${name}' must be a list of texts, not of mappings`,
    path: [key],
    hint: `write ${key}: [name=value], and quote an item that has a colon before a space`,
  }
}

const registryKeys = ['mirrors', 'configs', 'auths']

function registriesProblem(name: string, key: string): Problem | undefined {
  const guess = registryKeys.includes(key) ? undefined : didYouMean(key, registryKeys)
  return guess
    ? { message: `'${name}' has the unknown key '${key}'`, path: [key], hint: `did you mean '${guess}'?` }
    : undefined
}

function versionProblem({ value }: Setting): Problem | undefined {
  const [text, number] = /^v?(\d+\.\d+\.\d+)$/.exec(String(value)) ?? []
  return text
    ? { message: `'${text}' is not a version of k3s`, path: [text], hint: `did you mean 'v${number}+k3s1'?` }
    : undefined
}

function limitProblem({ name, value }: Setting): Problem | undefined {
  if (isAgentLimit(value)) return undefined
  return {
    message: `'${name}' must be a number or a percentage`,
    path: [String(value)],
    hint: 'write, for example, 2 or 25%',
  }
}

function flagsProblem({ name, value, isComputed }: Setting): Problem | undefined {
  const [token] = /--(?:agent-)?token(?=[ =])/.exec(String(value)) ?? []
  if (token)
    return {
      message: `every user of a host could read ${token} in '${name}'`,
      path: [token],
      hint: `remove it, and set ${token.slice(2).replace('-', '_')} in the inventory`,
    }
  const stray = strayWord(String(value))
  if (!stray) return undefined
  const { word, flag, lost } = stray
  const mayBeSecret =
    isComputed ||
    !/^[a-z][a-z.-]{0,30}$/.test(word) ||
    /token|secret|password|key|auth|endpoint/.test(flag ?? 'token')
  const where = `${mayBeSecret ? 'the word' : `'${word}'`} ${flag ? `after --${flag}` : 'before the first flag'}`
  const ignored = lost.map((each) => `--${each}`).join(', ')
  return {
    message: `k3s stops reading '${name}' at ${where}${ignored && `, and ignores ${ignored}`}`,
    hint: 'repeat a flag for each value, quote a value with spaces, and write a switch as --name or --name=false',
    isTolerated: lost.length === 0,
  }
}
