import type { Settings } from '../../cluster/types.js'

/** A running cluster, described as inventory variables. Contains no secrets. */
export interface Description {
  /** The variables of the whole cluster. */
  readonly variables: Settings
  readonly nodes: readonly NodeDescription[]
  /** One sentence for each setting that the inventory cannot express. */
  readonly notes: readonly string[]
}

export interface NodeDescription {
  readonly name: string
  readonly address: string
  readonly server: boolean
  readonly variables: Settings
}
