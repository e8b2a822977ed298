import type { Config } from '../config/config.js'
import type { Client } from '../core/client.js'

/** The options for starting a kubelet. */
export interface KubeletOptions {
  config: Config
  argv: readonly string[]
  name: string
  ip: string
  agentDir: string
  /** The base URL of the API and the supervisor: the local server or the load balancer. */
  base: string
  /** A client authenticated with the join token, for registration. */
  supervisor: Client
  /** Called with the list of servers from each heartbeat reply. */
  learn?: (servers: string[]) => void
  /** Called when the server does not respond. */
  onServerUnreachable?: () => void
}
