import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { labFiles } from '../../../test/lab/paths.js'
import type { Site } from './site.js'
import { measure, type Sample } from './tools.js'

export type FloorOperation = 'create' | 'add' | 'upgrade' | 'reset'

export const isFloor = (checkout: string): boolean => checkout === 'floor'

const script = join(import.meta.dirname, '../floor/controller.sh')

/** Runs the bare script. It logs in once to each host, as the other tools do. */
export function runFloor({ lab, hosts, version, proxies }: Site, operation: FloorOperation): Promise<Sample> {
  const { key, knownHosts, k3s } = labFiles(lab.dir)
  const config = join(lab.dir, 'floor-ssh')
  const settings = [
    'User root',
    `IdentityFile ${key}`,
    `UserKnownHostsFile ${knownHosts}`,
    'Ciphers aes128-gcm@openssh.com',
    'ControlMaster auto',
    `ControlPath ${config}-${operation}-%n`,
    'ControlPersist 20',
    ...[...proxies].flatMap(([address, { port }]) => [
      `Host ${address}`,
      'HostName 127.0.0.1',
      `Port ${port}`,
      `HostKeyAlias ${address}`,
    ]),
  ]
  writeFileSync(config, `${settings.join('\n')}\n`)
  const addresses = hosts.map(({ address }) => address)
  return measure(
    ['env', `SSH_CONFIG=${config}`, 'sh', script, operation, join(k3s, version), ...addresses],
    lab.dir,
  )
}
