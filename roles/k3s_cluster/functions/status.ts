import { pure } from 'tsplay'
import { commandText, hostList } from 'tsplay/kit'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/lib/cluster/types.js'
import { choosesEncryption, encryptionSetting } from 'tsplay/roles/lib/k3s/encryption.js'
import type { Variables } from '../interface.js'

/** Returns the warnings of `status` for what a running cluster has kept, although a new one would not get it. */
export const k3sKeptRisks = pure(
  (
    servers: Hosts,
    agents: Hosts,
    hostvars: HostVars<Pick<Variables, 'k3s_actual' | 'k3s_user_config'>>,
  ): Record<'agent-token' | 'plain-secrets', string[]> => {
    const settings = servers.flatMap((host) => {
      const found = hostvars[host]!.k3s_actual
      return found?.role === 'server' ? [found.settings] : []
    })
    // Without an agent token, the servers accept no other password than their own.
    const hasOnePassword = settings.some((each) => !each['agent-token'] && !each['agent-token-file'])
    const holders = agents.filter((host) => {
      const kind = hostvars[host]!.k3s_actual?.token_kind
      return kind === 'server' || (kind === 'password' && hasOnePassword)
    })
    const encrypts = ({ [encryptionSetting]: isOn, ...others }: Settings) => isOn || choosesEncryption(others)
    const isPlain = !settings.every(encrypts) && !choosesEncryption(hostvars[servers[0]!]!.k3s_user_config)
    return {
      'agent-token':
        holders.length > 0
          ? [
              `the token of the servers, which gives full access, is on ${hostList(holders)}: run ${commandText('token')}, then ${commandText('backup')}`,
            ]
          : [],
      'plain-secrets': isPlain
        ? [
            `Secrets are not encrypted in the datastore and its backups: add ${encryptionSetting}: true to server_config_yaml, and run ${commandText('secrets-encryption', { enable: true })}. To accept it, set that to false`,
          ]
        : [],
    }
  },
)
