// Translates Terraform or OpenTofu outputs or state into the output format of an inventory program.
import { isMapping, parseLimitedJson } from '../json.js'

export type Json = Readonly<Record<string, unknown>>

interface Group {
  readonly hosts: unknown[]
  readonly children: unknown[]
  vars: Json
}

interface ParsedInventory {
  readonly groups: Map<string, Group>
  readonly hostvars: Map<string, Json>
  /** Error messages. They mention locations, never values. */
  readonly problems: string[]
}

const isOutput = (value: unknown) => isMapping(value) && 'sensitive' in value && 'type' in value
const objects = (value: unknown): Json[] => (Array.isArray(value) ? value.filter(isMapping) : [])

export function isTerraform(json: Json): boolean {
  const values = Object.values(json)
  return (
    typeof json.lineage === 'string' ||
    typeof json.format_version === 'string' ||
    (values.length > 0 && values.every(isOutput))
  )
}

/** Parses a file's text as Terraform JSON. Returns undefined if it is anything else. */
export function terraformIn(text: string): Json | undefined {
  // `output -json` prints this for a configuration without outputs.
  if (/^\s*\{\s*\}\s*$/.test(text)) return {}
  if (!/^\s*\{/.test(text) || !/"(?:lineage|format_version|sensitive)"/.test(text)) return undefined
  try {
    const json = parseLimitedJson(text) as Json
    return isTerraform(json) ? json : undefined
  } catch {
    // Leave it to the YAML parser to report the syntax error or the exceeded limit.
    return undefined
  }
}

/** Translates the `inventory` output and, in a state, the `ansible_host` and `ansible_group` resources. */
export function translateTerraform(json: Json): { answer: Json } | { problems: readonly string[] } {
  const isState = typeof json.lineage === 'string'
  const pullHint = 'use the output of `output -json` or `state pull`'
  if (typeof json.format_version === 'string')
    return { problems: [`\`show -json\` is not read: ${pullHint}`] }
  if (isState && 'encrypted_data' in json) return { problems: [`the state is encrypted: ${pullHint}`] }
  if (isState && json.version !== 4) return { problems: [`only version 4 of the state is read: ${pullHint}`] }

  const found: ParsedInventory = { groups: new Map(), hostvars: new Map(), problems: [] }
  const outputs = !isState ? json : isMapping(json.outputs) ? json.outputs : {}
  if (isMapping(outputs.inventory)) readGroups(outputs.inventory.value, 'inventory', found)
  if (isState) for (const resource of objects(json.resources)) readResource(resource, found)
  if (found.problems.length === 0 && found.hostvars.size === 0)
    found.problems.push(
      `no hosts in an output named inventory${isState ? ' or in ansible_host resources' : ''}; ` +
        `the outputs are: ${Object.keys(outputs).join(', ') || 'none'}. Define the hosts, and run apply`,
    )
  if (found.problems.length > 0) return { problems: found.problems }
  const hostvars = Object.fromEntries(found.hostvars)
  return { answer: { ...Object.fromEntries(found.groups), _meta: { hostvars } } }
}

function groupOf(name: string, { groups }: ParsedInventory): Group {
  return groups.getOrInsert(name, { hosts: [], children: [], vars: {} })
}

/** Returns a value as a map. Terraform uses null for an omitted value, so null becomes an empty map. */
function mapOf(value: unknown, location: string, found: ParsedInventory): Json {
  if (isMapping(value)) return value
  if (value !== null && value !== undefined) found.problems.push(`${location} must be a map`)
  return {}
}

function addHost(name: unknown, group: string, vars: Json, location: string, found: ParsedInventory): void {
  if (typeof name !== 'string' || name === '') found.problems.push(`${location} has a host without a name`)
  // Without an address, SSH would connect to the host's name, which may resolve to a different machine.
  else if (vars.ansible_host === null || vars.ansible_host === '')
    found.problems.push(
      `${location}: ansible_host of ${name} is empty. Check that the machine has an address`,
    )
  else {
    groupOf(group, found).hosts.push(name)
    found.hostvars.set(name, { ...found.hostvars.get(name), ...vars })
  }
}

/** Loads groups structured like a YAML inventory, and returns their names. A list is shorthand for a group's hosts. */
function readGroups(value: unknown, parent: string, found: ParsedInventory): string[] {
  return Object.entries(mapOf(value, parent, found)).map(([name, body]) => {
    const [keyPath, group] = [`${parent}.${name}`, groupOf(name, found)]
    const { hosts, children, vars, ...rest } = Array.isArray(body)
      ? { hosts: body }
      : mapOf(body, keyPath, found)
    for (const key of Object.keys(rest))
      found.problems.push(`${keyPath}.${key} is unknown: a group has hosts, children and vars`)
    if (Array.isArray(hosts)) for (const host of hosts) addHost(host, name, {}, keyPath, found)
    else
      for (const [host, hostValues] of Object.entries(mapOf(hosts, `${keyPath}.hosts`, found)))
        addHost(host, name, mapOf(hostValues, `${keyPath}.hosts.${host}`, found), keyPath, found)
    for (const child of readGroups(children, `${keyPath}.children`, found)) group.children.push(child)
    group.vars = { ...group.vars, ...mapOf(vars, `${keyPath}.vars`, found) }
    return name
  })
}

function readResource({ mode, type, name, instances }: Json, found: ParsedInventory): void {
  if (mode !== 'managed' || !/^ansible_(?:host|group)(?:_var)?$/.test(String(type))) return
  const location = `${type}.${name}`
  if (String(type).endsWith('_var')) {
    found.problems.push(`${location} is not read: move the value to vars of the host or the group`)
    return
  }
  // Skip deposed instances, which have been replaced and are waiting to be destroyed.
  for (const { attributes } of objects(instances).filter(({ deposed }) => deposed === undefined)) {
    const { groups, children, ...given } = mapOf(attributes, location, found)
    // The fallback attribute names are those of the nbering/ansible provider.
    const name = given.name ?? given.inventory_hostname ?? given.inventory_group_name
    const vars = mapOf(given.variables ?? given.vars, `${location}.variables`, found)
    if (type === 'ansible_host')
      for (const group of Array.isArray(groups) && groups.length > 0 ? groups : ['all'])
        addHost(name, String(group), vars, location, found)
    else {
      const group = groupOf(String(name), found)
      for (const child of Array.isArray(children) ? children : []) group.children.push(child)
      group.vars = { ...group.vars, ...vars }
    }
  }
}
