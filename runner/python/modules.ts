import { z } from 'zod'
import { PluginError } from '../expression/plugins.js'
import type { AnyModule } from '../modules/kit/module.js'
import { actionProblem } from './actions.js'
import type { Ansible } from './ansible.js'
import { installHint } from './plugins.js'

/** An Ansible module used instead of a native one. It has no probe and apply phases, and is called once (see call.ts). */
export interface PythonModule extends AnyModule {
  readonly python: {
    readonly ansible: Ansible
    /** The module's fully qualified name in Ansible. */
    readonly name: string
    readonly path: string
    readonly hasAction: boolean
    /** The arguments that the native module with this name does not support. */
    readonly lacking: readonly string[]
    /** The action groups that the module belongs to, for `module_defaults`. */
    readonly groups: readonly string[]
  }
}

export const isPythonModule = (module: object): module is PythonModule => 'python' in module

/** The context of a task that determines how a short module name is resolved. */
export interface ModuleSearchContext {
  readonly collections: readonly string[]
  readonly role: string | undefined
}

/** The reason why a task cannot run through Python either. */
export interface UnavailableModule {
  /** Absent if Ansible has no such module or argument. */
  readonly reason?: string
  readonly hint: string | undefined
}

/** The result of `find_module` in controller.py. */
interface ModuleLookup {
  readonly name: string
  readonly hasAction: boolean
  readonly path?: string
  readonly usesModuleUtils?: boolean
  readonly options?: Readonly<Record<string, { readonly type: string; readonly choices: readonly string[] }>>
  readonly groups?: readonly string[]
}

const anyArguments = z.looseObject({})

const neverCalled = (): never => {
  throw new Error('a Python module has no probe and no apply')
}

/** Finds modules as Ansible does: in `library`, in collections, and through redirects. */
export class PythonModules {
  readonly #found = new Map<string, ModuleLookup>()
  isUsed = false

  constructor(private readonly ansible: Ansible) {}

  /**
   * @param given the names of the task's arguments, as far as they are known
   * @param native the native module with this name, the arguments that it lacks, and the `values` that it rejects
   */
  find(
    name: string,
    search: ModuleSearchContext,
    given: readonly string[],
    native?: {
      readonly module: AnyModule
      readonly lacking: readonly string[]
      readonly values?: ReadonlyMap<string, unknown>
    },
  ): PythonModule | UnavailableModule {
    const { ansible } = this
    if (!ansible.isInstalled) return { hint: installHint(ansible, name) }
    try {
      const found = this.#lookUp(name, search, native !== undefined)
      const { path, hasAction, options = {}, groups = [] } = found
      const lacking = native?.lacking ?? []
      if (path === undefined && !hasAction) return { hint: installHint(ansible, found.name) }
      if (lacking.some((key) => !Object.hasOwn(options, key))) return { hint: undefined }
      for (const [key, value] of native?.values ?? []) {
        const { type, choices } = options[key]!
        const acceptsValue =
          choices.length > 0
            ? [value].flat().every((each) => choices.includes(String(each)))
            : /^(?:str|list|raw)$/.test(type)
        if (!acceptsValue) return { hint: undefined }
      }
      const problem = hasAction ? actionProblem(found.name, given) : undefined
      if (problem || path === undefined)
        return { reason: problem ?? 'it has no module', hint: replacementHint }
      if (!found.usesModuleUtils)
        return { reason: `${path} does not use AnsibleModule`, hint: 'run it with `script`' }
      this.isUsed = true
      return {
        // Keep the native module's name, so that its `module_defaults` still apply.
        name: native?.module.name ?? found.name,
        doc: { summary: path, examples: [] },
        args: anyArguments,
        ...(native?.module.freeForm && { freeForm: native.module.freeForm }),
        probeHasEffects: true,
        probe: neverCalled,
        diff: (_args) => neverCalled(),
        apply: neverCalled,
        python: { ansible, name: found.name, path, hasAction, lacking, groups },
      }
    } catch (error) {
      if (!(error instanceof PluginError)) throw error
      return { reason: `Ansible cannot load it: ${error.message}`, hint: error.hint }
    }
  }

  /** Returns the name under which `module_defaults` stores a module's defaults. */
  nameOf(name: string): string | undefined {
    const found = this.find(name, { collections: [], role: undefined }, [])
    return found && isPythonModule(found) ? found.name : undefined
  }

  /** Whether Ansible defines this action group. */
  hasGroup(name: string): boolean {
    try {
      return this.ansible.request('has_group', { name })
    } catch (error) {
      if (error instanceof PluginError) return false
      throw error
    }
  }

  #lookUp(name: string, { collections, role }: ModuleSearchContext, withOptions: boolean): ModuleLookup {
    const request = { name, collections, role: role ?? null, with_options: withOptions }
    const key = JSON.stringify([request, this.ansible.generation])
    return this.#found.getOrInsertComputed(key, () =>
      this.ansible.request<ModuleLookup>('find_module', request),
    )
  }
}

const replacementHint = 'replace the task with other modules, or run this playbook with Ansible'
