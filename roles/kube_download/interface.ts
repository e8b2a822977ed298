export interface Download {
  readonly url: string
  readonly dest: string
  /** The SHA-256, or the URL of a checksum file. A checksum file itself has none, and is read in each run. */
  readonly sha256?: string
  readonly mode?: string
}

export interface Params {
  kube_downloads: readonly Download[]
  kube_architectures: readonly string[]
}
