import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, existsSync, optionText, readFileSync, refusal, text } from 'tsplay/kit'
import { compareWithBackup, savedSettings } from 'tsplay/roles/lib/k3s/restore/settings.js'

export const k3sBackupSettings = defineControl({
  name: 'k3s_backup_settings',
  doc: {
    summary: 'Compare the settings of the servers with those in a backup',
    description:
      'Returns the differences as `warnings`. Fails if a server disables a component of the backup. Changes nothing.',
    examples: [
      '- k3s_backup_settings: { backup: /srv/backup, source: server-1, servers: { server-1: { disable: [traefik] } } }',
    ],
  },
  args: z.strictObject({
    backup: text.describe('The directory of the backup.'),
    source: text.describe('The server of the backup that stands for servers that it lacks.'),
    servers: z.record(z.string(), z.record(z.string(), z.unknown())).describe('The settings of each server.'),
    accept: bool.default(false).describe('Accept disabled components.'),
  }),
  readOnly: true,
  run({ backup, source, servers, accept }) {
    const found = Object.entries(servers).map(([host, settings]) => {
      const archive = [host, source]
        .map((name) => `${backup}/config-${name}.tar`)
        .find((path) => existsSync(path))
      const saved = archive && savedSettings(readFileSync(archive))
      if (!saved)
        return { warning: `the backup has no settings to compare with those of ${host}`, dropped: [] }
      const { differences, dropped } = compareWithBackup(saved, settings)
      return {
        warning:
          differences.length > 0 &&
          `${host} keeps settings that differ from the backup: ${differences.join('; ')}`,
        dropped,
      }
    })
    const warnings = found.flatMap(({ warning }) => warning || [])
    const dropped = [...new Set(found.flatMap((each) => each.dropped))]
    if (dropped.length === 0 || accept) return { fields: { warnings } }
    throw new ModuleFailure(
      refusal(
        `${warnings.join('. ')}. k3s can delete the restored objects of ${dropped.join(', ')}`,
        { text: 'Enable that again in the inventory, and apply it first', command: 'apply' },
        'If the cluster is down, enable it in the settings on each server',
        `To accept the loss, add ${optionText('discard_data')}`,
      ),
    )
      .coded('data-loss')
      .concluding('No node was stopped')
  },
})
