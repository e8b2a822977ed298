import type { SystemFacts, Text } from '../cluster/types.js'
import type { Installation } from '../ownership/k3s/read.js'

export interface HostFacts extends SystemFacts {
  readonly k3s: Installation
}

/** A file that a role writes. */
export interface ServiceFile {
  readonly src: string
  readonly dest: string
  readonly mode: string
  /** Whether k3s reads the file only at startup. */
  readonly read: boolean
  readonly content?: string
}

export interface ServerRelease {
  readonly name: string
  readonly from: Text
  readonly to: Text
}

/** The value of `k3s_pod_security`. */
export interface PodSecurity {
  readonly enforce?: string
  readonly audit?: string
  readonly warn?: string
  readonly version?: string
  readonly exempt_users?: readonly string[]
  readonly exempt_runtime_classes?: readonly string[]
  readonly exempt_namespaces?: readonly string[]
}
