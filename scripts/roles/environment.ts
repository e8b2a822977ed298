/** The types of what the engine gives to expressions. Only the generated program imports them. */
import type { UfwRule } from '../../roles/firewall/lib/ufw.js'
import type { FieldOf, Merged, ResultOf, Status } from '../../roles/kube_cluster/lib/result.js'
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
  env(name: string, fallback?: string | null): string
}

export type Helpers = DataHelpers &
  Omit<
    typeof addresses & typeof certificates & typeof controller & typeof data & typeof text & typeof versions,
    keyof DataHelpers
  >

export type Facts = Merged<ReturnType<typeof readFacts>>

export type Looped<Result, Item> = Required<Status> & { results: (Result & { item: Item })[] }

/** The result of a role's module, from the exports of its file. */
export type RoleResult<Exports, Result = ResultOf<Exports[keyof Exports]>> = string extends keyof Result
  ? Untyped
  : { [Field in keyof Result]-?: Result[Field] } & FailureFields

/** The fields of a `ModuleFailure` that the shipped roles read. The compiler cannot infer what a module throws. */
interface FailureFields {
  error: string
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

/** The fields of built-in modules that the shipped roles read. */
interface BuiltInFields {
  command: Output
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
