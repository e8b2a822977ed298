import type { Config } from '../config/config.js'
import { encryptFlags, flagTable } from '../config/flags.js'
import { renderTable } from '../kubectl/table.js'
import type { EncryptionRequest } from '../operations/encryption.js'
import type { EncryptionStatus } from '../operations/encryptionStatus.js'
import { requestServer, runSubcommand, type Subcommand, serverToken } from './local.js'

const path = '/v1-k3s/encrypt'

/** Formats the output of `secrets-encrypt status` as k3s does. */
export function formatStatus(status: EncryptionStatus): string {
  if (status.enable === undefined) return 'Encryption Status: Disabled, no configuration file found\n'
  const rows = [
    ...(status.activekey === '' ? [] : [[' *', ...status.activekey.split(' ')]]),
    ...(status.inactivekeys ?? []).map((key) => ['', ...key.split(' ')]),
  ]
  const table = [['Active', 'Key Type', 'Name'], ['------', '--------', '----'], ...rows]
  return `Encryption Status: ${status.enable ? 'Enabled' : 'Disabled'}
Current Rotation Stage: ${status.stage}
Server Encryption Hashes: ${status.hashmatch === true ? 'All hashes match' : status.hasherror}
${rows.length === 0 ? '' : `\n${renderTable(table, 2)}`}
`
}

const serverAndToken = (config: Config) => ({
  server: config.str('server'),
  token: serverToken(config, config.str('token')),
})

async function status(config: Config): Promise<void> {
  const found = await requestServer<EncryptionStatus>({
    method: 'GET',
    path: `${path}/status`,
    ...serverAndToken(config),
  })
  const json = (config.str('output') ?? '').toLowerCase() === 'json'
  process.stdout.write(json ? `${JSON.stringify(found, null, '\t')}\n` : formatStatus(found))
}

/** Defines a subcommand that sends `body` to the server and then prints `successMessage`. */
const changeCommand = (
  verb: string,
  usage: string,
  body: EncryptionRequest,
  successMessage: string,
  extraFlags = '',
): Subcommand => ({
  name: `secrets-encrypt ${verb}`,
  usage,
  flags: [...encryptFlags, ...(extraFlags === '' ? [] : flagTable(extraFlags))],
  run: async (config) => {
    const flags = { force: config.bool('force'), skip: config.bool('skip') }
    await requestServer({
      method: 'PUT',
      path: `${path}/config`,
      body: { ...body, ...flags },
      ...serverAndToken(config),
    })
    process.stdout.write(`${successMessage}\n`)
  },
})

const force = 'force,f:bool'
const commands: Subcommand[] = [
  {
    name: 'secrets-encrypt status',
    usage: 'Print current status of secrets encryption',
    flags: [...encryptFlags, ...flagTable('output,o:string')],
    run: status,
  },
  changeCommand('enable', 'Enable secrets encryption', { enable: true }, 'secrets-encryption enabled'),
  changeCommand('disable', 'Disable secrets encryption', { enable: false }, 'secrets-encryption disabled'),
  changeCommand(
    'prepare',
    'Prepare for encryption keys rotation',
    { stage: 'prepare' },
    'prepare completed successfully',
    force,
  ),
  changeCommand(
    'rotate',
    'Rotate secrets encryption keys',
    { stage: 'rotate' },
    'rotate completed successfully',
    force,
  ),
  changeCommand(
    'reencrypt',
    'Reencrypt all data with new encryption key',
    { stage: 'reencrypt_active' },
    'reencryption started',
    `${force} skip:bool`,
  ),
  changeCommand(
    'rotate-keys',
    'Dynamically rotates secrets encryption keys and re-encrypt secrets',
    { stage: 'rotate_keys' },
    'keys rotated, reencryption finished',
  ),
]

/** Implements `k3s secrets-encrypt status|enable|disable|prepare|rotate|reencrypt|rotate-keys`. */
export const encrypt = (argv: readonly string[]): Promise<void> =>
  runSubcommand('Control secrets encryption and keys rotation', commands, argv)
