import fs from 'node:fs'
import path from 'node:path'
import type { Dirs } from '../api/context.js'
import type { Config } from '../config/config.js'
import { applyFault } from './faults.js'
import { hostPath, readText, writeFile } from './files.js'
import { log } from './log.js'
import { standInNotice, version } from './version.js'

/** Returns the directories of an installation, based on its data-dir. */
export function directories(config: Config): Dirs {
  const data = hostPath(config.str('data-dir') ?? '/var/lib/rancher/k3s')
  const server = path.join(data, 'server')
  return {
    data,
    server,
    agent: path.join(data, 'agent'),
    tls: path.join(server, 'tls'),
    db: path.join(server, 'db'),
    isServer: () => fs.existsSync(server),
  }
}

/** Logs the start, applies the startup faults, and records the version so that the next start can detect an upgrade. */
export async function announceStartup(role: 'server' | 'agent', dirs: Dirs): Promise<void> {
  log('info', `Starting k3s ${role} ${version} (${standInNotice})`)
  await applyFault('self-check')
  await applyFault('start')
  const file = path.join(dirs.data, 'data', 'standin-version')
  const before = readText(file)
  if (before !== undefined && before !== version) {
    log('info', `This data was last used by ${before}; now ${version}`)
    await applyFault('upgrade')
  }
  if (before !== version) writeFile(file, version, 0o644)
}
