export interface Variables {
  k3s_ca_requested: boolean
  k3s_rotates: boolean
}
