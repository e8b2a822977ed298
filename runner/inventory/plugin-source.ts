import { join, resolve } from 'node:path'
import type { Report } from '../errors.js'
import { constant } from '../expression/index.js'
import { PluginError } from '../expression/plugins.js'
import type { Span } from '../source.js'
import type { Files } from '../syntax/files.js'
import type { Layer, LayerName, Variable } from '../vars/layers.js'
import { foreignVariableProblem } from '../vars/variables.js'
import type { Draft } from './builder.js'
import { readListing } from './program.js'
import { groupLayerName, type VarsFolders } from './vars-files.js'

type Values = Readonly<Record<string, unknown>>
type ByName = Readonly<Record<string, Values>>

/** The inventory and vars plugins of the user's Ansible. `read` and `variables` start Python and may throw a PluginError. */
export interface InventoryPlugins {
  /** Whether Ansible's settings enable vars plugins. */
  readonly hasVarsPlugins: boolean
  /** Returns the plugin's output in the format of an inventory program, or undefined if the plugin is not installed. */
  read(source: {
    name: string
    path: string
    sources: readonly string[]
    hosts: ByName
    groups: ByName
  }): Values | undefined
  variables(
    folder: string,
    hosts: readonly string[],
    groups: readonly string[],
    pluginFolders: readonly string[],
  ): { readonly hosts: ByName; readonly groups: ByName }
  remedy(name: string): string | undefined
}

interface PluginContext {
  readonly plugins?: InventoryPlugins | undefined
  readonly files: Files
  readonly report: Report
}

/** Runs the plugin that a file configures; its output is data. The plugin receives earlier sources, which `constructed` needs. */
export function readPlugin(
  name: string,
  span: Span,
  draft: Draft,
  { plugins, files, report }: PluginContext,
): void {
  const { path } = span.file
  const groups = [...draft.groups].map(
    ([group, { hosts, children, vars }]) =>
      [group, { hosts: [...hosts], children: [...children], vars: serializeVariables(vars) }] as const,
  )
  try {
    const pluginResult = plugins?.read({
      name,
      path: resolve(path),
      sources: [...new Set([...draft.origins.values(), resolve(path)])],
      hosts: Object.fromEntries([...draft.hosts].map(([host, { vars }]) => [host, serializeVariables(vars)])),
      groups: Object.fromEntries(groups),
    })
    if (pluginResult) readListing(pluginResult, path, files, draft, report)
    else
      report({
        code: 'inventory',
        message: `this file configures the inventory plugin ${name}, which is not installed`,
        span,
        hint: plugins?.remedy(name),
      })
  } catch (error) {
    if (!(error instanceof PluginError)) throw error
    report({
      code: 'inventory',
      message: `the inventory plugin ${name} failed: ${error.message}`,
      span,
      hint: error.hint,
    })
  }
}

/** Serializes variables for a plugin. Constants are marked unsafe, so only templates from files can be rendered. */
const serializeVariables = (vars: ReadonlyMap<string, Variable>): Values =>
  Object.fromEntries(
    [...vars].map(([name, { value }]) => [
      name,
      value.constant ? { __ansible_unsafe: value.constant.value } : value.written,
    ]),
  )

/** Runs the vars plugins for each directory. Python is started only if the project has such plugins. */
export function readVarsPlugins(
  folders: readonly (readonly [string, VarsFolders['place']])[],
  known: Readonly<Record<'hosts' | 'groups', ReadonlyMap<string, unknown>>>,
  { plugins, files, report }: PluginContext,
): VarsFolders[] {
  const withPlugins = folders
    .map(([dir]) => resolve(dir))
    .filter((dir) => files.isDirectory(join(dir, 'vars_plugins')))
  if (!plugins || (!plugins.hasVarsPlugins && withPlugins.length === 0)) return []
  const names = {
    hosts: [...new Set([...known.hosts.keys(), 'localhost'])],
    groups: [...known.groups.keys()],
  }
  try {
    return folders.map(([dir, place]) => {
      const { hosts, groups } = plugins.variables(resolve(dir), names.hosts, names.groups, withPlugins)
      return {
        place,
        hosts: layersOf(hosts, () => `${place}-host-vars-files`, report),
        groups: layersOf(groups, (group) => groupLayerName(place, group), report),
      }
    })
  } catch (error) {
    if (!(error instanceof PluginError)) throw error
    report({ code: 'inventory', message: `the vars plugins cannot run: ${error.message}`, hint: error.hint })
    return []
  }
}

function layersOf(
  owners: ByName,
  layerName: (owner: string) => LayerName,
  report: Report,
): Map<string, Layer[]> {
  const layerOf = (owner: string, values: Values): Layer => {
    const origin = { layer: layerName(owner), note: `${owner}, from a vars plugin` }
    const vars = new Map<string, Variable>()
    for (const [name, value] of Object.entries(values)) {
      const hint = foreignVariableProblem(name)
      if (hint)
        report({
          code: 'inventory',
          message: `a vars plugin gives ${owner} the invalid variable '${name}'`,
          hint,
        })
      else vars.set(name, { value: constant(value), origin })
    }
    return { name: origin.layer, vars }
  }
  return new Map(Object.entries(owners).map(([owner, values]) => [owner, [layerOf(owner, values)]]))
}
