import { randomBytes } from 'node:crypto'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { labFiles } from '../../../test/lab/paths.js'
import { proxyVariables } from '../delay.js'
import type { Site } from './site.js'
import { measure, type Sample, tsplay } from './tools.js'

const size = 200_000_000
const dest = '/var/tmp/large'

const targetsOf = (site: Site) => site.hosts.slice(0, 3)

/** Creates the file, lets `send` copy it to three hosts, and checks and deletes the copies. */
async function withLargeFile(site: Site, send: (src: string) => Promise<Sample>): Promise<Sample> {
  const src = join(site.lab.dir, 'large')
  writeFileSync(src, randomBytes(size), { flush: true })
  const sample = await send(src).finally(() => rmSync(src))
  for (const { name } of targetsOf(site)) {
    const { stdout } = await site.lab.exec(name, `stat -c %s ${dest} && rm ${dest}`, 'root')
    if (Number(stdout) !== size) throw new Error(`${name} has not received the large file`)
  }
  return sample
}

export const copyWithTsplay = (site: Site, checkout: string): Promise<Sample> =>
  withLargeFile(site, (src) => {
    const playbook = join(site.lab.dir, 'copy.yaml')
    const hosts = targetsOf(site).map(({ name }) => name)
    // `sha256` is the default in JavaScript, which this file does not show.
    const copy = { src, dest, checksum_algorithm: 'sha256' }
    writeFileSync(playbook, JSON.stringify([{ hosts, gather_facts: false, tasks: [{ copy }] }]))
    return tsplay(checkout, site.inventory, [playbook])
  })

export const copyWithSsh = (site: Site): Promise<Sample> =>
  withLargeFile(site, (src) => {
    const { key, knownHosts } = labFiles(site.lab.dir)
    const ssh = `ssh -F none -c aes128-gcm@openssh.com -i ${key} -o UserKnownHostsFile=${knownHosts}`
    const copies = targetsOf(site).map(({ address }) => {
      const proxy = site.proxies.get(address)
      const route = proxy && proxyVariables(address, proxy)
      const options = route ? `-p ${route.ansible_port} ${route.ansible_ssh_extra_args}` : ''
      return `${ssh} ${options} root@${address} 'cat >${dest} && sync ${dest}' <${src} &`
    })
    return measure(['sh', '-c', `${copies.join(' ')} wait`], site.lab.dir)
  })
