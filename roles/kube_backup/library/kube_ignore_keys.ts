import { dirname } from 'node:path'
import { defineControl, z } from 'tsplay'
import { path } from 'tsplay/kit'
import {
  copiesOf,
  exclude,
  exposureWarning,
  ignoreDirectory,
  isExposed,
  layouts,
} from 'tsplay/roles/lib/backup/key-directories.js'

export const kubeIgnoreKeys = defineControl({
  name: 'kube_ignore_keys',
  doc: {
    summary: 'Keep keys on the controller out of git',
    description:
      'Writes a `.gitignore` into a directory that has only untracked files of tsplay, or else adds the path to `.git/info/exclude`. Warns if git would still add the keys. Does nothing in check mode.',
    examples: ['- kube_ignore_keys: { path: /srv/shop/backups/shop, layout: backups }'],
  },
  args: z.strictObject({
    path: path.describe('The file or directory with the keys.'),
    directory: path.optional().describe('The directory to ignore. Default: that of `path`.'),
    layout: z
      .enum(['backups', 'kubeconfigs', 'snapshots', 'new'])
      .optional()
      .describe('Its content, or `new` if this run has created it. Without this, only the path is ignored.'),
  }),
  run({ path, directory = dirname(path), layout }, { checkMode, setSummary }) {
    if (checkMode) return {}
    if (layout) ignoreDirectory(directory, layouts[layout])
    // In a directory with other files, only the subdirectory of the cluster is tsplay's.
    if (layout === 'backups' && isExposed(path)) ignoreDirectory(path, layouts[layout])
    for (const each of [path, ...copiesOf(path)]) {
      if (!isExposed(each)) continue
      exclude(each)
      if (isExposed(each)) setSummary(exposureWarning(each))
    }
    return {}
  },
})
