export interface Params {
  /** The directory on the server that gets db.tar. */
  k3s_sqlite_target: string
}
