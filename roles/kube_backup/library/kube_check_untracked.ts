import { defineControl, ModuleFailure, z } from 'tsplay'
import { path, refusal } from 'tsplay/kit'
import { isTracked } from 'tsplay/roles/lib/backup/key-directories.js'

export const kubeCheckUntracked = defineControl({
  name: 'kube_check_untracked',
  doc: {
    summary: 'Refuse to write keys into a file that git tracks',
    examples: ['- kube_check_untracked: { path: /srv/shop/token }'],
  },
  args: z.strictObject({ path: path.describe('The file on the controller.') }),
  readOnly: true,
  run({ path }) {
    if (!isTracked(path)) return {}
    const problem = refusal(
      `git tracks ${path}, so the next commit would have the keys of the cluster`,
      'Remove it from git with git rm --cached',
      'Or name another file',
    )
    throw new ModuleFailure([problem]).coded('local-file')
  },
})
