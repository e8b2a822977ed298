import type { Request } from '../input/request.js'
import type { Cluster } from '../state/cluster.js'
import type { StoredRecord } from '../state/record.js'

/** The input of all decisions. */
export interface Situation {
  readonly request: Request
  readonly record: StoredRecord
  readonly cluster: Cluster
}
