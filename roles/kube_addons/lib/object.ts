/** A Kubernetes object. */
export interface ClusterObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string | undefined
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

/** The objects of one manifest, chart or namespace. */
export interface AddonSource {
  /** The display name. */
  readonly label: string
  /** The default namespace for objects that do not set one. */
  readonly namespace: string
  readonly state: 'present' | 'absent'
  readonly objects: readonly ClusterObject[]
}
