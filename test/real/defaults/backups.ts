import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ExampleCluster } from '../k3s/example.js'

/** Returns the newest backup next to the inventory, and the options that restore it. */
export function latestBackup({ dir }: ExampleCluster) {
  const lastIn = (...parts: string[]) =>
    readdirSync(join(dir, 'backups', ...parts))
      .sort()
      .at(-1)!
  const name = lastIn()
  const path = join(dir, 'backups', name, lastIn(name))
  return { path, options: [`backup=${path}`, `confirm=${name}`] }
}
