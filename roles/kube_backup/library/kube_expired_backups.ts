import { defineControl, z } from 'tsplay'
import { existsSync, int, path, readdirSync, text } from 'tsplay/kit'
import { identityOfBackup, isSame } from 'tsplay/roles/lib/backup/origin.js'
import { planPruning } from 'tsplay/roles/lib/backup/pruning.js'
import { savedVolumes, stagingOfVolumes } from 'tsplay/roles/lib/backup/volumes/catalog.js'
import { identityArgument } from 'tsplay/roles/lib/cluster/identity-argument.js'

export const kubeExpiredBackups = defineControl({
  name: 'kube_expired_backups',
  doc: {
    summary: 'Select the old backups of a cluster',
    description: 'Returns `expired`, a list of names, and `report`. Deletes nothing.',
    examples: [
      '- kube_expired_backups: { directory: /srv/backups/shop, newest: 2026-03-02T040000Z, identity: "<%= facts.k3s.cluster %>", keep: 1 }\n  register: backups',
    ],
  },
  args: z.strictObject({
    directory: path.describe('The directory of the backups on the controller.'),
    newest: text.describe('The newest backup, which is always kept.'),
    identity: identityArgument.describe('The CAs of the cluster.'),
    keep: int
      .refine((count) => count >= 0, 'must not be negative')
      .describe('Number of backups to keep; 0: all.'),
    claims: z
      .array(text)
      .optional()
      .describe('The PVCs that exist. The last copy of each is kept. Default: all.'),
  }),
  run({ directory, ...cluster }) {
    const directories = readdirSync(directory, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => ({
        name,
        identity: identityOfBackup(`${directory}/${name}`),
        volumes: savedVolumes(`${directory}/${name}`) ?? null,
      }))
    const { expired, foreign, needed } = planPruning({ directories, ...cluster, now: Date.now() })
    const incomplete = directories
      .flatMap(({ name, identity }) =>
        isSame(identity, cluster.identity) && !expired.includes(name) ? `${name}/${stagingOfVolumes}` : [],
      )
      .filter((name) => existsSync(`${directory}/${name}`))
    const report = [
      `${directory}/${cluster.newest}`,
      'the backup contains the keys of the cluster. Keep it secret',
      ...expired.map((name) => `deleted: ${directory}/${name}`),
      ...needed.map(
        ([name, claims]) =>
          `kept, because it has the last copy of ${claims.join(', ')}: ${directory}/${name}`,
      ),
      ...(foreign.length > 0 && cluster.keep > 0
        ? [
            `never deleted, because they lack the CA of this cluster: ${foreign.length} of the backups in ${directory}`,
          ]
        : []),
    ]
    return { fields: { expired: [...expired, ...incomplete], report } }
  },
})
