import { readLimit } from '../../app/options/limit-file.js'
import { didYouMean, usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { resolvePattern } from '../../inventory/index.js'
import type { Inventory } from '../../inventory/inventory.js'
import { stringifyYaml } from '../../syntax/yaml.js'
import { parseArguments } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import { graphView, hostValues, listView, yamlView } from './inventory-views.js'
import { type CommandContext, openVaultFiles, readInventories } from './options.js'
import { toPythonJson } from './python.js'

/**
 * Implements `tsplay inventory`, which prints the inventory in the formats of `ansible-inventory`.
 * @throws InputError
 */
export async function inventoryCommand(argv: readonly string[], context: CommandContext): Promise<ExitCode> {
  const { values, positionals } = parseArguments('tsplay inventory', argv, commandOptions.inventory)
  const chosen = [values.list, values.graph, values.host !== undefined].filter(Boolean)
  if (chosen.length !== 1) throw usage('use one of --list, --graph and --host NAME')
  if (positionals.length > (values.graph ? 1 : 0))
    throw usage(`unexpected arguments: ${positionals.join(' ')}`)
  const inventory = readInventories(values.inventory ?? [], context, await openVaultFiles(values, context))
  const limit = readLimit(values.limit)
  const hosts = resolvePattern(inventory, 'all', { limit })
  const show = (value: object): string =>
    values.yaml ? stringifyYaml(sorted(value)) : `${toPythonJson(value)}\n`
  const text = values.graph
    ? `${graphView(inventory, requireGroup(positionals[0] ?? 'all', inventory), { hosts, vars: values.vars ?? false })}\n`
    : values.list
      ? show(values.yaml ? yamlView(inventory, hosts) : listView(inventory, hosts))
      : show(hostValues(inventory, requireHost(values.host ?? '', inventory)))
  context.stdout.write(text)
  return exitCodes.ok
}

function requireGroup(name: string, inventory: Inventory): string {
  if (inventory.groups.has(name)) return name
  const suggestion = didYouMean(name, inventory.groups.keys())
  throw usage(`there is no group ${name}`, suggestion && `did you mean ${suggestion}?`)
}

/** Resolves a pattern that must match exactly one host. */
function requireHost(pattern: string, inventory: Inventory): string {
  const [host, ...others] = resolvePattern(inventory, pattern)
  if (host !== undefined && others.length === 0) return host
  throw usage(`--host ${pattern} matches ${others.length === 0 ? 'no host' : 'more than one host'}`)
}

/** Sorts object keys recursively, as Ansible does in its output. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (typeof value !== 'object' || value === null) return value
  const keys = Object.keys(value).sort()
  return Object.fromEntries(keys.map((key) => [key, sorted((value as Record<string, unknown>)[key])]))
}
