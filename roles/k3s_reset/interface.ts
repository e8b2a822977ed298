export interface Params {
  /** Whether k3s is killed, because no server stays that needs its graceful shutdown. Default: false. */
  k3s_reset_kills?: boolean
}
