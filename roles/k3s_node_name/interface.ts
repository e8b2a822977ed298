export interface Params {
  /** Whether a reboot follows. Default: false. */
  k3s_reboots?: boolean
}
