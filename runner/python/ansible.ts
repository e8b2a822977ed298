import { dirname, resolve } from 'node:path'
import { PluginError } from '../expression/plugins.js'
import { shippedFolder } from '../library/shipped-folder.js'
import { diskFiles, type Files } from '../syntax/files.js'
import { findAnsible, interpreterOf } from './find.js'
import { fromJson, toJson } from './json.js'
import { type PluginPaths, ProjectPlugins } from './own-plugins.js'
import { LineProcess } from './process.js'

export interface AnsibleOptions {
  readonly cwd: string
  readonly files: Files
  readonly collectionPaths?: readonly string[] | undefined
  readonly pluginPaths?: PluginPaths | undefined
}

/** The user's ansible-core version, and its settings for finding Python on hosts. */
interface Installation {
  readonly version: string
  /** The `interpreter_python` setting: a path or `auto…`. */
  readonly interpreter: string
  readonly candidates: readonly string[]
}

/** The callbacks that a plugin can invoke while it runs. */
type PluginCallbacks = Readonly<Record<string, (argument: string) => unknown>>

interface Reply {
  readonly value?: unknown
  readonly error?: string
  readonly question?: string
  readonly argument: string
}

/** Returns the path of a Python helper. The helpers ship as source, next to this file. */
export const programPath = (name: 'controller.py' | 'host.py'): string =>
  resolve(dirname(shippedFolder('roles', diskFiles())), 'runner/python', name)

export const ansibleInstallHint = (): string =>
  process.env.TSPLAY_ANSIBLE_PLAYBOOK === 'none'
    ? 'install ansible-core, and unset TSPLAY_ANSIBLE_PLAYBOOK'
    : 'install ansible-core on the controller, for example with: pipx install --include-deps ansible'

/** Access to the user's ansible-core for one run. It is located and started lazily, on the first request. */
export class Ansible {
  readonly #folders = new Set<string>()
  readonly #playbookDirs = new Set<string>()
  #program: { readonly path: string | undefined } | undefined
  #interpreter: string | undefined
  #running: { process: LineProcess; installation?: Installation; folders: number } | undefined

  readonly own: ProjectPlugins

  constructor(readonly options: AnsibleOptions) {
    this.own = new ProjectPlugins(options.files, options.pluginPaths, options.collectionPaths)
  }

  get isInstalled(): boolean {
    this.#program ??= { path: findAnsible(process.env) }
    return this.#program.path !== undefined
  }

  /** The controller's Python interpreter. @throws PluginError */
  get interpreter(): string {
    if (!this.isInstalled) throw new PluginError('ansible-playbook is not in PATH', ansibleInstallHint())
    this.#interpreter ??= interpreterOf(this.#program!.path!)
    return this.#interpreter
  }

  /** @throws PluginError */
  get installation(): Installation {
    return this.#start().installation!
  }

  /** Increases whenever plugins may have been added, so that failed lookups can be retried. */
  get generation(): number {
    return this.#folders.size
  }

  /** Registers a playbook or role directory, which may contain `library`, `filter_plugins` and similar. */
  addFolder(folder: string, kind: 'playbook' | 'role'): void {
    if (!this.#folders.has(folder)) this.own.add(folder)
    this.#folders.add(folder)
    if (kind === 'playbook') this.#playbookDirs.add(folder)
  }

  /** Calls a function in controller.py. @throws PluginError, or any error thrown by one of the `callbacks` */
  request<T>(name: string, values: object, callbacks: PluginCallbacks = {}): T {
    const running = this.#start()
    const folders = [...this.#folders].slice(running.folders)
    running.folders = this.#folders.size
    if (folders.length > 0) this.#exchange(running.process, 'add_folders', { folders })
    return this.#exchange(running.process, name, values, callbacks) as T
  }

  close(): void {
    this.#running?.process.close()
    this.#running = undefined
  }

  #start() {
    if (this.#running?.process.isOpen && this.#running.installation) return this.#running
    this.close()
    const { cwd, collectionPaths = [], pluginPaths } = this.options
    const process = new LineProcess(this.interpreter, [programPath('controller.py')], cwd)
    this.#running = { process, folders: 0 }
    const paths = {
      collection_paths: collectionPaths,
      module_paths: pluginPaths?.library ?? [],
      playbook_dirs: [...this.#playbookDirs, cwd],
    }
    this.#running.installation = this.#exchange(process, 'start', paths) as Installation
    return this.#running
  }

  #exchange(process: LineProcess, request: string, values: object, callbacks: PluginCallbacks = {}): unknown {
    const all: PluginCallbacks = { ...callbacks, decrypt: (text) => this.#decrypt(text) }
    // If a callback throws, the plugin gets an empty reply and continues. Afterwards, the first error is rethrown.
    const errors: unknown[] = []
    let line = toJson({ request, with: values }, true)
    for (;;) {
      const { value, error, question, argument } = fromJson(process.exchange(line)) as Reply
      if (question === undefined) {
        if (errors.length > 0) throw errors[0]
        if (error !== undefined) throw new PluginError(error)
        return value
      }
      try {
        line = toJson({ value: all[question]?.(argument) }, true)
      } catch (problem) {
        errors.push(problem)
        line = '{}'
      }
    }
  }

  #decrypt(text: string): string | undefined {
    return this.options.files.openVaulted?.('a value that a plugin reads', text).toString('base64')
  }
}
