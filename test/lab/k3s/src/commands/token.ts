import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import type { KubeObject } from '../api/resources.js'
import type { Config } from '../config/config.js'
import { flagTable, tokenFlags, tokenRotateFlags } from '../config/flags.js'
import { hostPath } from '../core/files.js'
import { Fatal } from '../core/log.js'
import { decodeFields, encodeFields, hashCa } from '../core/tokens.js'
import { type Connection, openConnection } from '../kubectl/connection.js'
import { durationMs } from '../kubectl/flags.js'
import { age, renderTable } from '../kubectl/table.js'
import { requestServer, runSubcommand, type Subcommand, serverToken } from './local.js'

const path = '/api/v1/namespaces/kube-system/secrets'
const prefix = 'bootstrap-token-'
const pattern = '\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z'

function random(length: number): string {
  const letters = 'abcdefghijklmnopqrstuvwxyz0123456789'
  return [...randomBytes(length)].map((byte) => letters[byte % letters.length]).join('')
}

const generateToken = (): string => `${random(6)}.${random(16)}`

function connect(config: Config): Promise<Connection> {
  const file = config.str('kubeconfig') ?? hostPath('/etc/rancher/k3s/k3s.yaml')
  if (!fs.existsSync(file)) throw new Fatal(`stat ${file}: no such file or directory`)
  return openConnection({ words: [], flags: new Map([['kubeconfig', [file]]]) })
}

async function create(config: Config): Promise<void> {
  const token = config.rest[0] ?? generateToken()
  const [id = '', secret = ''] = token.split('.')
  if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token))
    throw new Fatal(
      `the bootstrap token ${JSON.stringify(token)} was not of the form ${JSON.stringify(pattern)}`,
    )
  const ttl = durationMs(config.str('ttl') ?? '24h')
  const expiration =
    ttl === 0 ? {} : { expiration: new Date(Date.now() + ttl).toISOString().replace(/\.\d+Z$/, 'Z') }
  const usages = config.has('usages') ? config.list('usages') : ['signing', 'authentication']
  const groups = config.has('groups')
    ? config.list('groups')
    : ['system:bootstrappers:k3s:default-node-token']
  const connection = await connect(config)
  await connection.call('POST', path, {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'bootstrap.kubernetes.io/token',
    metadata: { name: prefix + id, namespace: 'kube-system' },
    data: encodeFields({
      'token-id': id,
      'token-secret': secret,
      description: config.str('description') ?? '',
      ...expiration,
      ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
      'auth-extra-groups': groups.join(','),
    }),
  })
  process.stdout.write(`K10${hashCa(connection.ca ?? '')}::${token}\n`)
}

/** Formats the remaining lifetime as `token list` does: in hours for up to two days, then in days. */
const formatTtl = (expiration: string): string =>
  Date.parse(expiration) < Date.now()
    ? '<invalid>'
    : age(new Date(2 * Date.now() - Date.parse(expiration)).toISOString())

async function list(config: Config): Promise<void> {
  const all = await (await connect(config)).call<{ items: KubeObject[] }>('GET', path)
  const rows = all.items
    .filter((item) => item.metadata.name.startsWith(prefix))
    .map((item) => {
      const data = decodeFields(item.data)
      const usages = Object.keys(data)
        .filter((key) => key.startsWith('usage-bootstrap-'))
        .map((key) => key.slice('usage-bootstrap-'.length))
      return [
        data['token-id'] ?? '',
        data.expiration === undefined ? '<forever>' : formatTtl(data.expiration),
        data.expiration ?? '<never>',
        usages.sort().join(',') || '<none>',
        data.description || '<none>',
        data['auth-extra-groups'] || '<none>',
      ]
    })
  const header = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  process.stdout.write(renderTable([header, ...rows], 3, 10))
}

async function remove(config: Config): Promise<void> {
  if (config.rest.length === 0) throw new Fatal("missing argument; 'token delete' is missing token")
  for (const name of config.rest) {
    const id = name.split('.')[0] ?? ''
    await (await connect(config)).call('DELETE', `${path}/${prefix}${id}`)
    process.stdout.write(`bootstrap token "${id}" deleted\n`)
  }
}

async function rotate(config: Config): Promise<void> {
  process.stdout.write(
    '\x1b[33mWARNING\x1b[0m: Recommended to keep a record of the old token. If restoring from a snapshot, you must use the token associated with that snapshot.\n',
  )
  await requestServer({
    method: 'PUT',
    path: '/v1-k3s/token',
    body: { newToken: config.str('new-token') ?? '' },
    server: config.str('server'),
    token: serverToken(config, config.str('token')),
    hint: '',
  })
  process.stdout.write('Token rotated, restart k3s nodes with new token\n')
}

const commands: Subcommand[] = [
  {
    name: 'token create',
    usage: 'Create bootstrap tokens on the server',
    flags: [...tokenFlags, ...flagTable('description:string groups:list ttl:string usages:list')],
    run: create,
  },
  { name: 'token delete', usage: 'Delete bootstrap tokens on the server', flags: tokenFlags, run: remove },
  {
    name: 'token generate',
    usage: 'Generate and print a bootstrap token, but do not create it on the server',
    flags: tokenFlags,
    run: () => void process.stdout.write(`${generateToken()}\n`),
  },
  {
    name: 'token list',
    usage: 'List bootstrap tokens on the server',
    flags: [...tokenFlags, ...flagTable('output,o:string')],
    run: list,
  },
  {
    name: 'token rotate',
    usage: 'Rotate original server token with a new server token',
    flags: tokenRotateFlags,
    run: rotate,
  },
]

/** Implements `k3s token create|delete|generate|list|rotate`. */
export const token = (argv: readonly string[]): Promise<void> =>
  runSubcommand('Manage tokens', commands, argv)
