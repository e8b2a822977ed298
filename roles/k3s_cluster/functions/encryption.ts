import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/lib/cluster/types.js'
import { choosesEncryption, encryptionSetting as name } from 'tsplay/roles/lib/k3s/encryption.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import type { Variables } from '../interface.js'

/** Returns the setting of a host with a cluster, or null for an empty host. Data without a service has only its keys to tell. */
function settingsOf(found: Installation | null | undefined): Settings | null {
  if (found?.role === 'server') return name in found.settings ? { [name]: found.settings[name] } : {}
  if (!found?.datastore) return null
  return found.encryption_keys ? { [name]: true } : {}
}

/**
 * Returns `secrets-encryption` for a server whose inventory does not choose. An existing cluster keeps its state, because
 * either change would make Secrets unreadable. An external database may have a cluster that no host knows.
 */
export const k3sEncryptionSettings = pure(
  (
    input: Pick<Variables, 'k3s_given_settings' | 'k3s_external_database'> & {
      /** The servers, those that answer first. */
      servers: Hosts
      own: Installation | null
      hostvars: HostVars<Pick<Variables, 'k3s_actual'>>
    },
  ): Settings => {
    if (choosesEncryption(input.k3s_given_settings)) return {}
    const own = settingsOf(input.own)
    const cluster =
      input.servers.map((host) => settingsOf(input.hostvars[host]!.k3s_actual)).find(Boolean) ?? own
    if (cluster === null) return input.k3s_external_database ? {} : { [name]: true }
    // `false` and no setting are equal, but another config.yaml would restart the server.
    return own !== null && !own[name] === !cluster[name] ? own : cluster
  },
)
