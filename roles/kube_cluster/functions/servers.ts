import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import { type InstallationVars, readHosts } from 'tsplay/roles/lib/ownership/installations.js'

/** Returns the servers outside the play that could be read. */
export const kubeReadServers = pure(
  (servers: Hosts, play: Hosts, hostvars: InstallationVars): Hosts =>
    readHosts(servers, hostvars).flatMap(([host, found]) =>
      found === null || play.includes(host) ? [] : host,
    ),
)
