import { randomBytes } from 'node:crypto'
import os from 'node:os'
import type { Config } from '../config/config.js'
import { hostPath, readText, writeFile } from '../core/files.js'
import { Fatal, reason } from '../core/log.js'
import { addressOf, hostAddress } from './route.js'

/** Returns the node name: node-name or the host name in lower case, plus an ID if with-node-id is set. */
export function nodeName(config: Config): string {
  const name = (config.str('node-name') ?? os.hostname()).toLowerCase()
  const fullName = config.bool('with-node-id') ? `${name}-${nodeId()}` : name
  if (!/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(fullName))
    throw new Fatal(
      `node name ${JSON.stringify(fullName)} is invalid: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.'`,
    )
  return fullName
}

function readOrCreate(file: string, make: () => string, mode: number): string {
  const existing = readText(hostPath(file))?.trim()
  if (existing !== undefined && existing !== '') return existing
  const generated = make()
  writeFile(hostPath(file), generated, mode)
  return generated
}

function nodeId(): string {
  return readOrCreate('/etc/rancher/node/id', () => randomBytes(4).toString('hex'), 0o600)
}

/** Returns the password that identifies this host to the cluster. It is generated on first use. */
export function nodePassword(): string {
  return readOrCreate('/etc/rancher/node/password', () => randomBytes(16).toString('hex'), 0o600)
}

/** Returns the node's address: node-ip, or else the address of flannel-iface or of the interface with the default route. */
export function nodeIp(config: Config): string {
  const wanted = config.list('node-ip')[0]
  const all = Object.values(os.networkInterfaces()).flatMap((list) =>
    (list ?? []).map(({ address }) => address),
  )
  if (wanted !== undefined && !all.includes(wanted))
    throw new Fatal(`failed to find interface with specified node ip: ${wanted}`)
  return wanted ?? tunnelIp(config)
}

/** Returns the local address of flannel's tunnel, which `node-ip` does not affect. */
export function tunnelIp(config: Config): string {
  const name = config.str('flannel-iface')
  try {
    const address = name === undefined ? hostAddress() : addressOf(name)
    if (address === undefined)
      throw new Error(`unable to find interface ${name}: route ip+net: no such network interface`)
    return address
  } catch (error) {
    throw new Fatal(reason(error))
  }
}
