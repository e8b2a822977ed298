import { checkAccess } from '../disk.js'
import { type JinjaPlugins, PluginError, type PluginVariables } from '../expression/plugins.js'
import type { InventoryPlugins } from '../inventory/plugin-source.js'
import { type Ansible, ansibleInstallHint } from './ansible.js'

/** Returns an installation hint for a module or plugin that was not found. */
export function installHint(ansible: Ansible, name: string): string | undefined {
  const collection = /^(?!ansible\.(?:builtin|legacy)\.)(\w+\.\w+)\.\w/.exec(name)?.[1]
  if (!ansible.isInstalled) return `if Ansible has it, ${ansibleInstallHint()}`
  return (
    collection &&
    `install or update its collection: ansible-galaxy collection install --upgrade ${collection}`
  )
}

const callbacksOf = ({ variable, names }: PluginVariables) => ({
  variable: (key: string) => [variable(key)].flatMap((known) => (known ? [known.value] : [])),
  names: () => [...names()],
})

export function jinjaPlugins(ansible: Ansible, found: Set<string>, hasModules: () => boolean): JinjaPlugins {
  const failures = new Map<string, string>()
  return {
    has(kind, name) {
      const key = `${kind} ${name}`
      try {
        if (!found.has(key) && ansible.isInstalled && ansible.request('has_plugin', { kind, name }))
          found.add(key)
      } catch (error) {
        if (!(error instanceof PluginError)) throw error
        failures.set(name, `Ansible cannot load it: ${error.message}`)
      }
      return found.has(key)
    },
    isOwn: (kind, name) => ansible.own.has(kind, name),
    remedy: (name) => failures.get(name) ?? installHint(ansible, name),
    call: (kind, name, value, positional, named, variables) =>
      ansible.request(
        'call_function',
        { kind, name, value: value ?? null, positional, named },
        callbacksOf(variables),
      ),
    lookup(name, terms, options, { folders, ...variables }) {
      checkAccess(folders.at(-1) ?? '.', 'program')
      return ansible.request('call_lookup', { name, terms, options, folders }, callbacksOf(variables))
    },
    interpreter: () => (ansible.isInstalled ? ansible.interpreter : undefined),
    hasModules,
  }
}

/** @param hasVarsPlugins whether Ansible's settings enable vars plugins */
export function inventoryPlugins(
  ansible: Ansible,
  hasVarsPlugins: boolean,
  used: Set<string>,
): InventoryPlugins {
  return {
    hasVarsPlugins,
    read(source) {
      const reply = ansible.isInstalled
        ? ansible.request<Record<string, unknown> | null>('read_inventory', source)
        : null
      if (reply) used.add(`inventory plugin ${source.name}`)
      return reply ?? undefined
    },
    variables(folder, hosts, groups, pluginFolders) {
      for (const each of pluginFolders) ansible.addFolder(each, 'role')
      const reply = ansible.request<ReturnType<InventoryPlugins['variables']>>('read_variables', {
        folder,
        hosts,
        groups,
      })
      used.add('vars plugins')
      return reply
    },
    remedy: (name) => installHint(ansible, name),
  }
}
