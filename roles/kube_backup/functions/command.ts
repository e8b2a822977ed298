import { pure } from 'tsplay'
import { backupCommand, commandWithEtcd } from '../lib/command.js'
import { manifestHead } from '../lib/manifest-head.js'

export const kubeBackupCommand = pure(backupCommand)

export const kubeCommandWithEtcd = pure(commandWithEtcd)

export const kubeManifestHead = pure(manifestHead)
