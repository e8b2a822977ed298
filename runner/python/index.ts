import type { JinjaPlugins } from '../expression/plugins.js'
import type { InventoryPlugins } from '../inventory/plugin-source.js'
import { Ansible, type AnsibleOptions } from './ansible.js'
import { PythonModules } from './modules.js'
import { inventoryPlugins, jinjaPlugins } from './plugins.js'

export interface PythonOptions extends AnsibleOptions {
  readonly hasVarsPlugins?: boolean | undefined
  readonly factCache?: object | undefined
}

/** The modules and plugins that the user's Ansible provides to a run. Python starts on first use. */
export interface Python {
  readonly ansible: Ansible
  readonly modules: PythonModules
  readonly jinja: JinjaPlugins
  readonly inventory: InventoryPlugins
  /** The plugins used so far, such as `filter to_ini`. */
  readonly used: ReadonlySet<string>
}

export function createPython(options: PythonOptions): Python {
  const ansible = new Ansible(options)
  const modules = new PythonModules(ansible)
  const used = new Set<string>()
  return {
    ansible,
    modules,
    jinja: jinjaPlugins(ansible, used, () => modules.isUsed || options.factCache !== undefined),
    inventory: inventoryPlugins(ansible, options.hasVarsPlugins ?? false, used),
    used,
  }
}
