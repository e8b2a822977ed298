import { k3sPorts, type Network } from 'tsplay/roles/k3s_cluster/functions/ports.js'

export interface WithNetwork {
  readonly network: Network
}

/** Replaces the former argument `network` with `ports`. */
export const withPorts = ({ network, ...rest }: WithNetwork) => ({
  ...rest,
  ports: k3sPorts({ k3s_network: network }),
})
