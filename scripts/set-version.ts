/** Writes the version of package.json into the shipped roles and playbooks. `npm version` runs this. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { versionKey } from '../runner/library/copies.js'
import { readVersion } from '../runner/version.js'

const line = new RegExp(`^( *${versionKey}: ).*`, 'm')

for (const folder of ['roles', 'playbooks'])
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = `${folder}/${name}`
    if (path.endsWith('.yaml'))
      writeFileSync(path, readFileSync(path, 'utf8').replace(line, `$1${readVersion()}`))
  }
