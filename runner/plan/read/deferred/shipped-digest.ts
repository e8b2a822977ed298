import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** A hash of the YAML files and templates of the package's roles and playbooks. */
export function shippedDigest(root: string): string {
  const hash = createHash('sha256')
  const addFolder = (folder: string): void => {
    const entries = readdirSync(`${root}/${folder}`, { withFileTypes: true })
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = `${folder}/${entry.name}`
      if (entry.isDirectory()) addFolder(path)
      else if (/^[^.].*\.(?:ya?ml|ejs|j2)$/.test(entry.name))
        hash.update(`${path}\0${readFileSync(`${root}/${path}`, 'utf8')}\0`)
    }
  }
  for (const folder of ['playbooks', 'roles']) if (existsSync(`${root}/${folder}`)) addFolder(folder)
  return hash.digest('hex')
}
