import { pure } from 'tsplay'
import { backupCommand, commandWithEtcd } from 'tsplay/roles/lib/backup/command.js'
import { manifestHead } from 'tsplay/roles/lib/backup/manifest-head.js'

export const kubeBackupCommand = pure(backupCommand)

export const kubeCommandWithEtcd = pure(commandWithEtcd)

export const kubeManifestHead = pure(manifestHead)
