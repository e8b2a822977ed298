import * as addons from './addons.js'
import * as agent from './agent.js'
import * as backup from './backup.js'
import * as certificates from './certificates.js'
import * as cluster from './cluster.js'
import type { Decision } from './decision.js'
import * as drain from './drain.js'
import * as encryption from './encryption.js'
import * as firewall from './firewall.js'
import * as host from './host.js'
import * as labels from './labels.js'
import * as node from './node.js'
import * as pools from './pools.js'
import * as release from './release.js'
import * as releaseChoice from './release-choice.js'
import * as remove from './remove.js'
import * as reset from './reset.js'
import * as restore from './restore.js'
import * as rootless from './rootless.js'
import * as runtime from './runtime.js'
import * as server from './server.js'
import * as service from './service.js'
import * as status from './status.js'
import * as token from './token.js'
import * as upgrade from './upgrade.js'
import * as verify from './verify.js'

/** The decisions that variables of the shipped roles call, by name. */
export const decisions: Readonly<Record<string, Decision>> = {
  ...addons,
  ...agent,
  ...backup,
  ...certificates,
  ...cluster,
  ...drain,
  ...encryption,
  ...firewall,
  ...host,
  ...labels,
  ...node,
  ...pools,
  ...release,
  ...releaseChoice,
  ...remove,
  ...reset,
  ...restore,
  ...rootless,
  ...runtime,
  ...server,
  ...service,
  ...status,
  ...token,
  ...upgrade,
  ...verify,
}
