import type { KubeObject } from '../../kubernetes/manifest.js'

/** Why Helm would fail. An `unreachable` chart may be back at any time, and an earlier step may cure a `rejected` one. */
export interface Obstacle {
  readonly kind: 'invalid' | 'unreachable' | 'rejected'
  readonly cause: string
}

/** What is known of a chart before Helm installs it. */
export interface Preview {
  readonly name?: string | undefined
  readonly version?: string | undefined
  /** The rendered objects, without their content. */
  readonly objects?: readonly KubeObject[] | undefined
  /** The CRDs in `crds/`. */
  readonly crds?: readonly KubeObject[] | undefined
  /** Whether its templates look at the cluster. */
  readonly readsCluster?: boolean
  /** Whether one of its files has a text. */
  readonly mentions?: (text: string) => boolean
  /** Set if its repository has not answered the user's machine. */
  readonly mayBeDown?: boolean
  readonly obstacle?: Obstacle | undefined
  /** Why it is not rendered, or, without a version, not even resolved. */
  readonly unchecked?: string | undefined
}

/** A preview with the chart's archive in place of its CRDs. */
export type Fetched = Preview & { readonly archive?: Buffer | undefined }
