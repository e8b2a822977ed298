import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { type AdoptionRequest, adoptedState } from 'tsplay/roles/lib/kubeadm/adopt/adoption.js'
import { plannedChanges } from 'tsplay/roles/lib/kubeadm/adopt/planned.js'
import { refusalOf } from 'tsplay/roles/lib/kubeadm/adopt/refusal.js'

export const kubeadmAdoption = defineControl({
  name: 'kubeadm_adoption',
  doc: {
    summary: 'Compare nodes that tsplay has not configured with their inventory',
    description:
      'Returns `states`, the first record of each host, and its `changes` for the plan. Fails with the missing lines of the inventory if a setting would be lost. Changes nothing.',
    examples: [
      '- kubeadm_adoption: { mode: cluster, candidates: "<%= candidates %>", cluster: "<%= cluster %>" }\n  register: adoption',
    ],
  },
  args: z.strictObject({
    mode: z.enum(['cluster', 'upgrade', 'scale']).describe('The playbook.'),
    candidates: z
      .array(z.looseObject({}))
      .describe('The hosts, with their effective and their wanted settings.'),
    cluster: z.looseObject({}).describe('The result of `kubeadm_cluster_settings`.'),
    is_managed: bool.default(false).describe('Whether tsplay has configured a server of the cluster.'),
    discard: bool.default(false).describe('Accept that settings are lost.'),
  }),
  readOnly: true,
  run(args) {
    const request = args as unknown as AdoptionRequest
    const refusal = refusalOf(request)
    if (refusal !== null) throw new ModuleFailure(refusal).coded('settings-loss')
    return {
      fields: {
        states: Object.fromEntries(request.candidates.map((each) => [each.host, adoptedState(each)])),
        changes: Object.fromEntries(
          request.candidates.map((each) => [each.host, plannedChanges(each, request)]),
        ),
      },
    }
  },
})
