import { isDeepStrictEqual } from 'node:util'
import { toYaml } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import type { Description, NodeDescription } from './description.js'

/** Variables that always stay on the host, even in a group of one, so that hosts added later do not inherit them. */
const hostVarPattern =
  /^(cluster_node_ip|kubeadm_hostname|kubeadm_advertise_address|extra_(server|agent)_args)$/

const shared = ([first, ...others]: readonly NodeDescription[]): Settings =>
  Object.fromEntries(
    Object.entries(first?.variables ?? {}).filter(
      ([name, value]) =>
        !hostVarPattern.test(name) &&
        others.every(({ variables }) => isDeepStrictEqual(variables[name], value)),
    ),
  )

const without = (variables: Settings, inherited: Settings): Settings =>
  Object.fromEntries(Object.entries(variables).filter(([name]) => !Object.hasOwn(inherited, name)))

/** Builds the inventory, defining each variable on the largest group whose hosts all share its value. */
function inventoryOf({ variables, nodes }: Description, login: Settings): Settings {
  // Server settings stay in the server group, even if there are no agents yet.
  const commonVars = nodes.every(({ server }) => server) ? {} : shared(nodes)
  const group = (isServer: boolean) => {
    const members = nodes.filter(({ server }) => server === isServer)
    const groupVars = shared(members)
    const hosts = members.map((node) => [
      node.name,
      { ansible_host: node.address, ...without(node.variables, groupVars) },
    ])
    const vars = without(groupVars, commonVars)
    return { hosts: Object.fromEntries(hosts), ...(Object.keys(vars).length > 0 && { vars }) }
  }
  return {
    [variables.distribution === 'kubeadm' ? 'kubernetes' : 'k3s_cluster']: {
      children: { server: group(true), agent: group(false) },
      vars: { ...login, ...variables, ...commonVars },
    },
  }
}

/** Serializes to YAML, tagging template-like strings as `!unsafe`: they come from hosts and must never be evaluated. */
function yamlOf(data: unknown): string {
  const unsafe: string[] = []
  const marker = 'tsplay-unsafe-text-'
  const marked = JSON.stringify(data, (_, value) =>
    typeof value === 'string' && (/\{[{%#]|<%/.test(value) || value.includes(marker))
      ? `${marker}${unsafe.push(value) - 1}`
      : value,
  )
  return toYaml(JSON.parse(marked)).replace(
    new RegExp(`${marker}(\\d+)$`, 'gm'),
    (_, at) => `!unsafe ${JSON.stringify(unsafe[at])}`,
  )
}

export const oneLine = (text: string): string => text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')

export function inventoryText(description: Description, login: Settings): string {
  const notes = description.notes.map((note) => `# - ${oneLine(note)}`)
  return [
    '# Written by `tsplay init --from`. Review the plan first: tsplay plan -i THIS_FILE --diff',
    ...(notes.length > 0 ? ['# Not in this inventory:', ...notes] : []),
    yamlOf(inventoryOf(description, login)),
    '',
  ].join('\n')
}
