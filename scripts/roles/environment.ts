/** The types of what the engine gives to expressions. Only the generated program imports them. */

import type { FieldOf, Merged, ResultOf, Status } from '../../roles/lib/cluster/result.js'
import type { UfwRule } from '../../roles/lib/host/firewall/ufw.js'
import type { commandText, optionText } from '../../runner/advice.js'
import type * as addresses from '../../runner/expression/helpers/addresses.js'
import type * as certificates from '../../runner/expression/helpers/certificates.js'
import type * as controller from '../../runner/expression/helpers/controller.js'
import type * as data from '../../runner/expression/helpers/data.js'
import type * as text from '../../runner/expression/helpers/text.js'
import type * as versions from '../../runner/expression/versions.js'
import type { readFacts } from '../../runner/modules/facts/parse.js'
import type { outputFields } from '../../runner/modules/kit/outcome.js'

// biome-ignore lint/suspicious/noExplicitAny: an expression cannot cast, so parsed data must allow any use.
type Untyped = any

interface DataHelpers {
  fromJson(text: string): Untyped
  fromYaml(text: string): Untyped
  combine(...objects: unknown[]): Untyped
  unique<T>(list: readonly T[]): T[]
  tsplayCommand: typeof commandText
  tsplayOption: typeof optionText
  env(name: string, fallback?: string | null): string
}

export type Helpers = DataHelpers &
  Omit<
    typeof addresses & typeof certificates & typeof controller & typeof data & typeof text & typeof versions,
    keyof DataHelpers
  >

export type Facts = Merged<ReturnType<typeof readFacts>>

export type Looped<Result, Item> = Required<Status> & { results: (Result & { item: Item })[] }

/** A value that is indexed with a computed key. */
export type Table<T> = string extends keyof T
  ? T
  : number extends keyof T
    ? T
    : T & Record<string, T[keyof T]>

/** The result of a role's module, from the exports of its file. If they name no fields, `BuiltInFields` must. */
export type RoleResult<
  Exports,
  Module,
  Result = ResultOf<Exports[keyof Exports]>,
> = string extends keyof Result
  ? BuiltInResult<Module>
  : { [Field in keyof Result]-?: Result[Field] } & FailureFields

/** The fields of a `ModuleFailure` that the shipped roles read. The compiler cannot infer what a module throws. */
interface FailureFields {
  error: string
  stderr: string
}

export type BuiltInResult<Module> = Required<Status> &
  (Module extends keyof BuiltInFields ? BuiltInFields[Module] : unknown)

type Output = ReturnType<typeof outputFields>

interface FileStatus {
  exists: boolean
  path: string
  isdir: boolean
  isreg: boolean
  islnk: boolean
  lnk_source: string
  lnk_target: string
  checksum: string
  mode: string
  size: number
  mtime: number
}

/** The fields of built-in modules that the shipped roles read, and of roles' modules that return their results. */
interface BuiltInFields {
  command: Output
  k3s_command: Output
  k3s_reset_script: Output
  k3s_start: { began: number }
  inspect: Output
  script: Output
  shell: Output
  find: { files: FileStatus[]; matched: number }
  nftables: { rules: { comment: string; rule: string }[] }
  ufw: { rules: UfwRule[] }
  slurp: { content: string; text: string }
  stat: { stat: FileStatus }
  tempfile: { path: string }
  uri: { status: number; url: string; location: string; content: string; json: Untyped }
}

/** A role's fact group, from the exports of its file. */
export type RoleFacts<Exports> =
  FieldOf<Exports[keyof Exports], 'parse'> extends (sections: never) => infer Group ? Group : never
