import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { targetOf as inventoryTarget } from '../../../runner/inventory/target.js'
import { createTransport } from '../../../runner/transport/index.js'
import type { Connection, Target, Transport } from '../../../runner/transport/transport.js'
import { exited } from '../../support/shells.js'
import { scopeOf } from '../../unit/expression/support.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { configFolder } from './files.js'
import { firstHostOfKind, targetOf } from './hosts.js'
import { startSshd, type TestSshd } from './own-sshd.js'

const lab = openLab(ourLabDir())
const jumpHost = lab.hosts.find(({ kind }) => kind === 'server')!
const targetHost = lab.hosts.find(({ name }) => name === firstHostOfKind(lab, 'agent'))!
const folder = configFolder(lab)
const { identityFiles } = targetOf(lab, targetHost.name)
const identity = identityFiles[0]!

let sshd: TestSshd
const open: Connection[] = []
beforeAll(async () => {
  sshd = await startSshd(lab, jumpHost.name)
})
afterEach(async () => {
  for (const connection of open.splice(0)) await connection.close()
})
afterAll(async () => {
  await sshd.stop()
  folder.remove()
})

/** Connects using the given ssh_config text, like `ssh -F FILE ALIAS`. */
async function connect(
  alias: string,
  config: string,
  overrides: Partial<Target> = {},
  transport: Transport = createTransport({ home: folder.home }),
): Promise<Connection> {
  const configFile = folder.write('config', config)
  const connection = await transport.connect({
    name: alias,
    connection: 'ssh',
    address: alias,
    identityFiles: [],
    configFile,
    ...overrides,
  })
  open.push(connection)
  return connection
}
const hostname = async (host: Connection): Promise<string> => (await exited(host, 'hostname; id -un')).stdout
const failure = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => 'connected',
    (error: unknown) => error,
  )
const common = `
  User debian
  IdentityFile ${identity}
  UserKnownHostsFile ${folder.knownHosts}
  GlobalKnownHostsFile none
  ConnectTimeout 60
`

describe('ssh_config', () => {
  it('sets the address, port, user, key and known hosts of an alias', async () => {
    const config = `Host web
  HostName ${jumpHost.address}
  Port ${sshd.port}
  HostKeyAlias ${jumpHost.address}
${common}`
    const host = await connect('web', config)
    expect(await hostname(host)).toBe(`${jumpHost.name}\ndebian\n`)
    expect(host.user).toBe('debian')
    expect(await sshd.log()).toContain('Accepted publickey for debian')
  })

  it('is read from ~/.ssh/config by default', async () => {
    folder.write('.ssh/config', `Host at-home\n  HostName ${targetHost.address}\n${common}`)
    const transport = createTransport({ home: folder.home })
    const host = await transport.connect({
      name: 'at-home',
      connection: 'ssh',
      address: 'at-home',
      identityFiles: [],
    })
    open.push(host)
    expect(await hostname(host)).toBe(`${targetHost.name}\ndebian\n`)
  })

  it('supports Include, Match user and Match final, and uses the first value', async () => {
    folder.write('.ssh/conf.d/10-key.conf', `IdentityFile ${identity}\n`)
    folder.write('.ssh/conf.d/20-known.conf', `UserKnownHostsFile %d/known/%k\n`)
    folder.write(`known/${jumpHost.name}`, readFileSync(folder.knownHosts, 'utf8'))
    const config = `Include conf.d/*.conf
Match originalhost web user root
  HostKeyAlias ${jumpHost.name}
Match final host ${jumpHost.address}
  Port ${sshd.port}
Host web other
  HostName ${jumpHost.address}
  Port 22
Match all
  GlobalKnownHostsFile none
  User nobody
`
    // The first pass sets port 22, so the port under `Match final` is ignored, as in OpenSSH.
    const host = await connect('web', config, { user: 'root' })
    expect(await hostname(host)).toBe(`${jumpHost.name}\nroot\n`)
  })

  it('is overridden by the inventory and its ssh arguments', async () => {
    const config = `Host *
  Port 1
  User nobody
  IdentityFile ${identity}
  UserKnownHostsFile /nowhere
  StrictHostKeyChecking no
  GlobalKnownHostsFile none
  HostKeyAlgorithms ssh-ed25519
`
    const file = folder.write('beaten', config)
    const target = inventoryTarget(
      'web',
      scopeOf({
        ansible_host: jumpHost.address,
        ansible_user: 'debian',
        ansible_ssh_common_args: `-F ${file} -o UserKnownHostsFile=${folder.knownHosts} -o StrictHostKeyChecking=yes`,
        ansible_ssh_extra_args: `-p ${sshd.port} -o HostKeyAlias=${jumpHost.name}`,
      }),
    )
    const host = await createTransport({ home: folder.home }).connect(target)
    open.push(host)
    expect(await hostname(host)).toBe(`${jumpHost.name}\ndebian\n`)
  })

  it('reports unsupported settings with file and line', async () => {
    const warnings: string[] = []
    const transport = createTransport({ home: folder.home, warn: (text) => warnings.push(text) })
    const config = `Colour red
IgnoreUnknown Shap*
Shape round
Host web
  HostName ${jumpHost.address}
${common}`
    for (let times = 0; times < 2; times++) await connect('web', config, {}, transport)
    expect(warnings.map((text) => text.replace(/^.*config:/, ''))).toEqual([
      '1: unknown ssh_config keyword colour was ignored',
    ])
    expect(await failure(connect('web', 'Match host web colour red\n'))).toMatchObject({
      code: 'config',
      message: expect.stringMatching(/config:1: Match colour is not supported/),
    })
    expect(await failure(connect('web', 'Host web\n  Port many\n'))).toMatchObject({
      code: 'config',
      message: expect.stringMatching(/config:2: port takes a port, not 'many'/),
    })
  })
})

describe('jump hosts', () => {
  const hops = `Host hop
  HostName ${jumpHost.address}
  Port ${'PORT'}
  HostKeyAlias ${jumpHost.address}
${common}
Host far
  HostName ${targetHost.address}
  ProxyJump hop
${common}
`
  const withHop = (): string => hops.replace('PORT', String(sshd.port))

  it('share one connection for all hosts behind them', async () => {
    const before = (await sshd.log()).split('Accepted publickey').length
    const transport = createTransport({ home: folder.home })
    const hosts = await Promise.all(Array.from({ length: 5 }, () => connect('far', withHop(), {}, transport)))
    expect(new Set(await Promise.all(hosts.map(hostname)))).toEqual(new Set([`${targetHost.name}\ndebian\n`]))
    expect((await sshd.log()).split('Accepted publickey').length).toBe(before + 1)
  })

  it('are disconnected when the last connection through them closes', async () => {
    const host = await connect('far', withHop())
    await hostname(host)
    await host.close()
    const sessions = `ss -Htn state established "sport = :${sshd.port}" | wc -l`
    for (let tries = 0; tries < 30 && (await sshd.root(sessions)) !== '0\n'; tries++)
      await new Promise((resolve) => setTimeout(resolve, 100))
    expect(await sshd.root(sessions)).toBe('0\n')
  })

  it('can be chained, and each host key is verified', async () => {
    const twoHops = `${withHop()}
Host last
  HostName ::1
  HostKeyAlias ${targetHost.name}
  ProxyJump hop,debian@far:22
${common}`
    // `far` has its own ProxyJump in the file, but the list of the final host takes precedence, as with ssh -J.
    expect(await hostname(await connect('last', twoHops))).toBe(`${targetHost.name}\ndebian\n`)
    const wrongAlias = twoHops.replace(
      `HostKeyAlias ${jumpHost.address}`,
      `HostKeyAlias ${targetHost.address}`,
    )
    expect(await failure(connect('last', wrongAlias))).toMatchObject({
      code: 'host-key-changed',
      message: expect.stringMatching(/^jump host .*: the host key of /),
    })
  })

  it('can be set in the inventory, and use the host key policy of the run', async () => {
    const vars = {
      ansible_host: targetHost.address,
      ansible_user: 'debian',
      ansible_ssh_private_key_file: identity,
      ansible_ssh_common_args: `-F ${folder.write('empty', `IdentityFile ${identity}\nUserKnownHostsFile /nowhere/k\n`)} -J debian@${jumpHost.address}:${sshd.port}`,
    }
    const target = inventoryTarget('far', scopeOf(vars))
    const transport = createTransport({ home: folder.home })
    expect(await failure(transport.connect(target))).toMatchObject({ code: 'host-key-unknown' })
    const uncheckedTarget = inventoryTarget('far', scopeOf(vars), { hostKeyPolicy: 'off' })
    const host = await transport.connect(uncheckedTarget)
    open.push(host)
    expect(await hostname(host)).toBe(`${targetHost.name}\ndebian\n`)
  })

  it('are named in errors, and must not form a loop', async () => {
    const closed = withHop().replace(
      `HostName ${targetHost.address}`,
      `HostName ${targetHost.address}\n  Port 1`,
    )
    expect(await failure(connect('far', closed))).toMatchObject({
      code: 'refused',
      message: expect.stringContaining('the jump host hop cannot connect to'),
    })
    const down = withHop().replace(`Port ${sshd.port}`, 'Port 1')
    expect(await failure(connect('far', down))).toMatchObject({
      code: 'refused',
      message: expect.stringMatching(/^jump host hop: .* port 1 refused the connection/),
    })
    const loop = `Host *\n  ProxyJump hop\n${withHop()}`
    expect(await failure(connect('far', loop))).toMatchObject({
      code: 'config',
      message: expect.stringContaining('circular ProxyJump'),
    })
  })
})

describe('accept-new', () => {
  it('records the HostKeyAlias, hashed if HashKnownHosts is set', async () => {
    const file = `${folder.home}/new/known`
    const config = `HostName ${jumpHost.address}
HostKeyAlias one-of-mine
HashKnownHosts yes
StrictHostKeyChecking accept-new
UserKnownHostsFile ${file}
${common}`
    await connect('web', config)
    const found = spawnSync('ssh-keygen', ['-F', 'one-of-mine', '-f', file], { encoding: 'utf8' })
    expect(found.stdout).toMatch(/^\|1\|\S+ ssh-ed25519 /m)
    await connect('web', config.replace('accept-new', 'yes'))
    expect(readFileSync(file, 'utf8').split('\n')).toHaveLength(2)
  })
})

describe('ProxyCommand', () => {
  const command = `ssh -F none -i ${identity} -o UserKnownHostsFile=${folder.knownHosts} -W [%h]:%p root@${jumpHost.address}`

  it('carries the connection', async () => {
    const host = await connect(
      'far',
      `Host far\n  HostName ${targetHost.address}\n  ProxyCommand ${command}\n${common}`,
    )
    expect(await hostname(host)).toBe(`${targetHost.name}\ndebian\n`)
    const large = Buffer.alloc(3_000_000, 'x')
    expect(await host.upload(large, `/tmp/tsp-proxy-${process.pid}`)).toMatchObject({ code: 0 })
    const { stdout } = await exited(
      host,
      `wc -c </tmp/tsp-proxy-${process.pid}; rm /tmp/tsp-proxy-${process.pid}`,
    )
    expect(stdout.trim()).toBe('3000000')
  })

  it('has its stderr included in the error if it fails', async () => {
    const config = `Host far\n  ProxyCommand echo nobody at %h, port %p >&2; exit 3\n  ConnectionAttempts 1\n${common}`
    expect(await failure(connect('far', config))).toMatchObject({
      code: 'closed',
      message: expect.stringContaining('the ProxyCommand printed: nobody at far, port 22'),
    })
  })
})

describe('IPv6', () => {
  it('connects to an address with a zone, and looks up the host key by address and port', async () => {
    const interfaces = (await import('node:os')).networkInterfaces()
    const bridge = Object.entries(interfaces).find(([, found]) =>
      found?.some(({ address }) =>
        jumpHost.address.startsWith(`${address.split('.').slice(0, 3).join('.')}.`),
      ),
    )![0]
    await sshd.root('ip -6 addr replace fe80::7357/64 dev host0 nodad')
    const key = readFileSync(folder.knownHosts, 'utf8')
      .split('\n')
      .find((line) => line.startsWith(jumpHost.address))!
      .split(' ')
      .slice(1)
      .join(' ')
    const known = folder.write('known6', `[fe80::7357%${bridge}]:${sshd.port} ${key}\n`)
    const target = inventoryTarget(
      'six',
      scopeOf({ ansible_host: `[fe80::7357%${bridge}]`, ansible_port: sshd.port }),
    )
    const config = `AddressFamily inet6\nUserKnownHostsFile ${known}\n${common}`
    const host = await connect('six', config, { ...target, configFile: folder.write('six', config) })
    expect(await hostname(host)).toBe(`${jumpHost.name}\ndebian\n`)
  })
})
