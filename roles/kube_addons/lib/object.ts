/** An object of Kubernetes. */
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

/** Objects that are requested together: of a manifest, a chart or a namespace. */
export interface AddonSource {
  /** The display name. */
  readonly label: string
  /** Of objects that name none. */
  readonly namespace: string
  readonly state: 'present' | 'absent'
  readonly objects: readonly ClusterObject[]
}
