import { defineControl, z } from 'tsplay'
import { int, text } from 'tsplay/kit'
import { expiredBackups } from 'tsplay/roles/kube_cluster/lib/backups.js'

export const k3sExpiredBackupsModule = defineControl({
  name: 'k3s_expired_backups',
  doc: { summary: 'Former way to select old backups to delete', examples: [] },
  args: z.strictObject({
    names: z.array(text).describe('The directories of the backups.'),
    newest: text.describe('The newest backup, which is always kept.'),
    keep: int.describe('Number of backups to keep; 0: all.'),
  }),
  readOnly: true,
  run: (args) => ({ fields: { expired: expiredBackups(args) } }),
})
