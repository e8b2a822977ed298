import type { ArgumentOption } from '../../../modules/control/validate-argument-spec.js'
import type { Node } from '../../../syntax/node.js'
import type { Layer } from '../../../vars/layers.js'
import type { ValueType } from '../../../vars/typed.js'
import type { RoleInfo } from '../../plays.js'

/** A loaded role. Its tasks and handlers are only paths, because they are parsed separately for each use. */
export interface Role extends Pick<RoleInfo, 'name' | 'path' | 'dialect' | 'collections'> {
  readonly defaults: Layer
  readonly vars: Layer
  readonly dependencies: readonly Node[]
  readonly allowDuplicates: boolean
  readonly spec: ArgumentSpec | undefined
  readonly tasks: string | undefined
  readonly handlers: string | undefined
}

/** The parts of a role that are the same for all its task files. */
export interface SharedParts
  extends Pick<Role, 'dialect' | 'collections' | 'defaults' | 'vars' | 'dependencies' | 'allowDuplicates'> {
  readonly specs: EntryPoints | undefined
  /** Cached roles, keyed by name, `tasks_from` and `handlers_from`. All uses of one variant share its defaults layer. */
  readonly variants: Map<string, Role>
}

export type EntryPoints = readonly (readonly [name: string, options: Options])[]

/** The argument spec of one entry point of a role, from `meta/argument_specs.yaml` or `meta/main.yaml`. */
export interface ArgumentSpec {
  readonly options: Options
  /** The `no_log` options of all entry points. Their values are masked. */
  readonly secrets: readonly string[]
  /** The types that string values are converted to, from all entry points. This entry point takes precedence. */
  readonly types: ReadonlyMap<string, ValueType>
}

export type Options = Readonly<Record<string, ArgumentOption>>
