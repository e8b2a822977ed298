import { defineControl, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { rollbackProblem } from 'tsplay/roles/lib/k3s/upgrade/rollback.js'

export const k3sRollbackCheckModule = defineControl({
  name: 'k3s_rollback_check',
  doc: {
    summary: 'Check whether a node can go back to its old k3s release',
    description:
      'Returns `possible` and, if false, the `reason`: a server cannot go back to an earlier minor ' +
      'release of Kubernetes or etcd. Changes nothing.',
    examples: [
      '- k3s_rollback_check: { server: true, from: v1.34.8+k3s1, to: v1.33.10+k3s1 }\n  register: rollback',
    ],
  },
  args: z.strictObject({
    server: bool.describe('Whether the node is a server.'),
    from: text.describe('The new release, which failed to start.'),
    to: text.describe('The old release.'),
  }),
  readOnly: true,
  run({ server, from, to }) {
    const reason = rollbackProblem(server, from, to)
    return { fields: { possible: reason === undefined, reason: reason ?? null } }
  },
})
