import { pure } from 'tsplay'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { EncryptionStep } from 'tsplay/roles/lib/k3s/credentials/secrets-encryption.js'
import type { Lists } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import type { Change, Request } from 'tsplay/roles/lib/state/request.js'

/** Whether an earlier run already ran this `enable` step. It must not be repeated while the encryption config has no key. */
export const k3sEncryptionStepDone = pure(
  (input: {
    k3s_encryption_step: { command: readonly string[] }
    k3s_encryption_on: boolean
    k3s_encryption: { stdout: string }
  }) =>
    input.k3s_encryption_step.command[0] === 'enable' &&
    (input.k3s_encryption_on ||
      !/no configuration file found|AES-CBC|XSalsa20/.test(input.k3s_encryption.stdout)),
)

/** Maps each node to the hash of the encryption config that it has loaded. */
export const k3sEncryptionHashes = pure(
  ({ k3s_encryption_nodes: { nodes = [] } }: { k3s_encryption_nodes: Lists }) =>
    Object.fromEntries(
      nodes.map(({ metadata }) => [
        metadata.name,
        metadata.annotations?.['k3s.io/encryption-config-hash'] ?? '',
      ]),
    ),
)

/** Whether this server must restart to load the result of a step. */
export const k3sEncryptionRestarts = pure(
  (input: {
    hostvars: HostVars<{ k3s_encryption_command_result?: TaskResult }>
    k3s_encryption_primary: string
    k3s_encryption_hashes: Readonly<Record<string, string>>
    k3s_node_name: string
    k3s_encryption_primary_hash: string
    inventory_hostname: string
  }) => {
    const {
      k3s_encryption_primary: first,
      k3s_encryption_hashes: hashes,
      k3s_encryption_primary_hash: wanted,
    } = input
    if (input.hostvars[first]!.k3s_encryption_command_result?.changed === true) return true
    if (hashes[input.k3s_node_name] !== wanted) return true
    return input.inventory_hostname === first && Object.values(hashes).some((hash) => hash !== wanted)
  },
)

/** Returns one phase for each step. The first of the servers runs the command, and restarts first. */
export const k3sEncryptionRequest = pure(
  (steps: readonly EncryptionStep[], servers: Hosts): Request => ({
    phases: steps.map(({ command }, at) => ({
      name: `encryption-${at + 1}`,
      changes: servers.map(
        (host): Change => ({
          host,
          action: 'restart',
          stops: 'service',
          note: `after secrets-encrypt ${command[0]}`,
          warning: 'Secrets are encrypted with a new key: back up the cluster afterwards',
        }),
      ),
    })),
  }),
)
