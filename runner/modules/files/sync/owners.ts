import { existsSync, isDiskRestricted, readFileSync } from '../../../disk.js'
import type { ProbeHost } from '../../kit/module.js'
import { outputText } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import type { SyncEntry } from './source.js'

/** Returns the `UID:GID` that an entry must have on the host. An empty ID is left as it is. */
export type OwnerOf = (entry: SyncEntry) => string

const script = shellScript('probe-sync-owners', 'probe', ['file'], 'cut -d: -f1-3 "$file"')

/** Maps the IDs of the controller to those of the host by name. As in rsync, an ID without such a name stays. */
async function mapIds(host: ProbeHost, file: string): Promise<(id: number) => string> {
  const rowsOf = (text: string) => text.split('\n').map((line) => line.split(':'))
  const here = rowsOf(existsSync(file) ? readFileSync(file, 'utf8') : '')
  const there = new Map(
    rowsOf(outputText((await host.query(script({ file }))).stdout)).map(([name, , id]) => [name, id]),
  )
  const ids = new Map(here.reverse().map(([name, , id]) => [id, there.get(name)]))
  return (id) => (id !== 0 && ids.get(`${id}`)) || `${id}`
}

/** Returns the owners that rsync gives to files if it runs as root. A pod does not know the owners of its files. */
export async function queryOwners(
  host: ProbeHost,
  owner: boolean,
  group: boolean,
): Promise<OwnerOf | undefined> {
  if (isDiskRestricted()) return undefined
  const [uidOf, gidOf] = await Promise.all([mapIds(host, '/etc/passwd'), mapIds(host, '/etc/group')])
  return ({ uid, gid }) => `${owner ? uidOf(uid) : ''}:${group ? gidOf(gid) : ''}`
}
