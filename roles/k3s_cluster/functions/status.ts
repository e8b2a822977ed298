import { pure } from 'tsplay'
import { commandText, hostList, problemText } from 'tsplay/kit'
import { snapshotSettingProblems } from 'tsplay/roles/lib/backup/snapshot-settings.js'
import type { Hosts, HostVars, Settings, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import { canEnableLater, lateEnableVersions } from 'tsplay/roles/lib/k3s/credentials/secrets-encryption.js'
import { choosesEncryption, encryptionSetting } from 'tsplay/roles/lib/k3s/encryption.js'
import type { Variables } from '../interface.js'

/** Returns the findings of `status` for what a running cluster has kept, although a new one would not get it. */
export const k3sKeptRisks = pure(
  (
    servers: Hosts,
    agents: Hosts,
    hostvars: HostVars<
      Pick<Variables, 'k3s_actual' | 'k3s_user_config'> & { k3s_retired_token?: TaskResult }
    >,
  ): Record<'agent-token' | 'plain-secrets' | 'retired-token' | 'scheduled-backup', string[]> => {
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
    const isTooOld = servers.some((host) => {
      const release = hostvars[host]!.k3s_actual?.installed
      return release && !canEnableLater(release)
    })
    const upgrade = isTooOld
      ? `upgrade to a version that can turn that on (${lateEnableVersions}), then `
      : ''
    return {
      'scheduled-backup': servers.flatMap((host) => {
        const { settings, datastore } = hostvars[host]!.k3s_actual ?? {}
        const problems = settings && datastore ? snapshotSettingProblems(settings, datastore) : []
        return problems.map((problem) => `${host}: ${problemText(problem)}`)
      }),
      'retired-token': servers.some((host) => hostvars[host]!.k3s_retired_token?.stdout)
        ? [
            `a token that you have replaced is valid again, as after a restore: run ${commandText('token')}, then ${commandText('backup')}`,
          ]
        : [],
      'agent-token':
        holders.length > 0
          ? [
              `the token of the servers, which gives full access, is on ${hostList(holders)}: run ${commandText('token')}, then ${commandText('backup')}`,
            ]
          : [],
      'plain-secrets': isPlain
        ? [
            `Secrets are not encrypted in the datastore and its backups: ${upgrade}add ${encryptionSetting}: true to server_config_yaml, and run ${commandText('secrets-encryption', { enable: true })}. To accept it, set that to false`,
          ]
        : [],
    }
  },
)
