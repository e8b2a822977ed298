import { commandLine, optionText, type Problem, wrongSetting } from 'tsplay/kit'
import { backupAt, backupsIn, backupTable, shortPath } from 'tsplay/roles/lib/backup/list.js'
import type { Hosts, Text } from 'tsplay/roles/lib/cluster/types.js'
import { kubeNodesFitBackup } from './members.js'

export function kubeBackupList(directory: string) {
  const backups = backupsIn(directory)
  const none = [
    `There are no backups in ${shortPath(directory)}. Make one:`,
    `  ${commandLine({ command: 'backup' })}`,
  ]
  return {
    lines: backups.length > 0 ? backupTable(backups) : none,
    empty: backups.length === 0,
    data: { backups },
  }
}

export const kubeIsBackup = (path: string): boolean => backupAt(path) !== undefined

/** Explains that a restore names no backup, and lists the newest ones. */
export function kubeMissingBackup(given: string | null, directory: string): Problem {
  const newest = backupsIn(directory).slice(0, 3)
  return wrongSetting(
    'backup',
    given === null
      ? 'a restore needs a backup or a snapshot'
      : `${given} is not a backup: it has no readable manifest.json`,
    newest.length === 0
      ? `There are no backups in ${shortPath(directory)}. If you keep them elsewhere, name the directory of one`
      : {
          text: 'Choose one of the newest backups',
          lines: newest.map(({ path }) =>
            commandLine({ command: 'restore', options: { backup: shortPath(path) } }),
          ),
        },
    ...(given === null
      ? [`For the newest snapshot on the servers, add ${optionText('snapshot', 'latest')}`]
      : []),
  )
}

/** Returns the newest backup with the CA of one of the hosts, or any newest if no host has a cluster. Null without one. */
export function kubeNewestBackup(
  directory: string,
  hosts: Hosts,
  hostvars: Parameters<typeof kubeNodesFitBackup>[2],
): Text {
  const newest = backupsIn(directory).find(({ path }) => kubeNodesFitBackup(path, hosts, hostvars))
  return newest ? shortPath(newest.path) : null
}
