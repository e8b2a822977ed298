import type { Config } from '../config/config.js'
import type { CriticalConfig } from '../config/critical.js'
import type { Store } from '../store/store.js'

/** The directories of an installation, as absolute paths that include TSPLAY_STANDIN_ROOT. */
export interface Dirs {
  data: string
  server: string
  agent: string
  tls: string
  db: string
  /** Whether a server, and not only an agent, has ever run on this host. */
  isServer(): boolean
}

/** The state of a running server. */
export interface ServerContext {
  config: Config
  dirs: Dirs
  nodeName: string
  nodeIp: string
  port: number
  /** The cluster secret, without CA hash and user name. Updated when the token is rotated on this server. */
  token: string
  /** The secret that authentication accepts. It is read at startup, so a rotation does not change it. */
  readonly acceptedToken: string
  /** The separate secret for agents, if one is set. */
  agentToken: string | undefined
  critical: CriticalConfig
  store: Store
  /** The time of the last heartbeat, by node name. Populated only on the leader. */
  heartbeatTimes: Map<string, number>
  /** Whether /readyz reports success. */
  ready: boolean
}
