export type PluginKind = 'filter' | 'test' | 'lookup'

type NamedArguments = Readonly<Record<string, unknown>>

/** The variables that a plugin can read from the calling task. */
export interface PluginVariables {
  variable(name: string): { readonly value: unknown } | undefined
  names(): Iterable<string>
}

interface LookupEnvironment extends PluginVariables {
  /** The search path for files. */
  readonly folders: readonly string[]
}

/** The filters, tests and lookups of the user's Ansible. Methods start Python, and throw a PluginError if a plugin fails. */
export interface JinjaPlugins {
  has(kind: PluginKind, name: string): boolean
  /** Whether the project defines a plugin with this name, which overrides the built-in one. Does not start Python. */
  isOwn(kind: PluginKind, name: string): boolean
  /** Returns a hint on how to install or repair a missing plugin. */
  remedy(name: string): string | undefined
  call(
    kind: 'filter' | 'test',
    name: string,
    value: unknown,
    positional: readonly unknown[],
    named: NamedArguments,
    variables: PluginVariables,
  ): unknown
  lookup(
    name: string,
    terms: readonly unknown[],
    options: NamedArguments,
    environment: LookupEnvironment,
  ): unknown
  /** Returns the value of `ansible_playbook_python`, or undefined if Ansible is not installed. */
  interpreter(): string | undefined
  /** Whether the run uses Python modules or cached facts, either of which can define facts with any name. */
  hasModules(): boolean
}

/** A plugin failed, or Ansible could not be started. */
export class PluginError extends Error {
  constructor(
    message: string,
    readonly hint?: string,
  ) {
    super(message)
    this.name = 'PluginError'
  }
}
