import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'

/** Hashes the paths and contents of the matching files in these subdirectories of `root`. Ignores missing directories. */
export function digestOfFiles(root: string, directories: readonly string[], names: RegExp): string {
  const hash = createHash('sha256')
  const add = (dir: string): void => {
    const entries = readdirSync(`${root}/${dir}`, { withFileTypes: true })
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = `${dir}/${entry.name}`
      if (entry.isDirectory()) add(path)
      else if (!entry.name.startsWith('.') && names.test(entry.name))
        hash.update(`${path}\0${readFileSync(`${root}/${path}`, 'utf8')}\0`)
    }
  }
  for (const dir of directories) if (existsSync(`${root}/${dir}`)) add(dir)
  return hash.digest('hex')
}

/** Hashes the YAML files and templates of the shipped roles and playbooks. */
export const shippedDigest = (root: string): string =>
  digestOfFiles(root, ['playbooks', 'roles'], /\.(?:ya?ml|ejs|j2)$/)
