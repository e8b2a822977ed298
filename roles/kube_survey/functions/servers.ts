import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type InstallationVars, readHosts } from 'tsplay/roles/kube_ownership/lib/installations.js'

/** Returns the servers outside the play that kube_ownership could read. */
export const kubeReadServers = pure(
  (servers: Hosts, play: Hosts, hostvars: InstallationVars): Hosts =>
    readHosts(servers, hostvars).flatMap(([host, found]) =>
      found === null || play.includes(host) ? [] : host,
    ),
)
