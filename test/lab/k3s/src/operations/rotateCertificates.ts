import fs from 'node:fs'
import path from 'node:path'
import type { Dirs } from '../api/context.js'
import { applyFault } from '../core/faults.js'
import { datedName } from '../core/files.js'
import { log } from '../core/log.js'
import { filesOf } from '../pki/services.js'

/** Backs up and deletes the certificates and keys of the services, so that the next start generates new ones. */
export async function rotateCertificates(dirs: Dirs, services: readonly string[]): Promise<void> {
  await applyFault('cert-rotate')
  const isServer = fs.existsSync(dirs.tls)
  const backup = datedName(path.join(isServer ? dirs.server : dirs.agent, 'tls'))
  if (isServer) fs.cpSync(dirs.tls, backup, { recursive: true })
  fs.mkdirSync(backup, { recursive: true, mode: 0o700 })
  for (const service of services) {
    log('info', `Rotating certificates for ${service}`)
    for (const file of filesOf(dirs, [service]).flatMap((stem) => [`${stem}.crt`, `${stem}.key`])) {
      if (file.startsWith(dirs.agent) && fs.existsSync(file))
        fs.copyFileSync(file, path.join(backup, path.basename(file)))
      fs.rmSync(file, { force: true })
    }
  }
  log(
    'info',
    `Successfully backed up certificates to ${backup}, please restart k3s server or agent to rotate certificates`,
  )
}
