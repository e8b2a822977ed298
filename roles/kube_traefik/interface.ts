export interface Params {
  /** Whether the run applies the objects of the inventory, and waits for the packaged charts. */
  kube_traefik_applies?: boolean
}
