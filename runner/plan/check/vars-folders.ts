import { dirname, resolve } from 'node:path'
import type { Play } from '../plays.js'
import type { Reader } from '../read/context.js'

/** Warns of `group_vars` and `host_vars` next to later and imported playbooks. Ansible reads them, and tsplay does not. */
export function checkVarsFolders(
  plays: readonly Play[],
  firstPlaybook: string,
  inventories: readonly string[],
  { files, report }: Pick<Reader, 'files' | 'report'>,
): void {
  const readDirs = [firstPlaybook, ...inventories].map((path) =>
    resolve(files.isDirectory(path) ? path : dirname(path)),
  )
  const unreadDirs = new Set(plays.map(({ playbookDir }) => resolve(playbookDir)))
  for (const dir of readDirs) unreadDirs.delete(dir)
  for (const dir of unreadDirs)
    for (const folder of ['group_vars', 'host_vars'].map((name) => resolve(dir, name)))
      if (files.isDirectory(folder))
        report({
          code: 'option',
          severity: 'warning',
          message: `tsplay does not read ${folder}: it is not next to the inventory or the first playbook`,
          hint: 'move it there, or run its playbook with a command of its own',
        })
}
