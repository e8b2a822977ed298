import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { planProblems } from '../lib/guards.js'
import { type PlanRequest, planCluster } from '../lib/plan.js'

export const kubeadmPlan = defineControl({
  name: 'kubeadm_plan',
  doc: {
    summary: 'Plan the steps that bring a kubeadm cluster to its inventory',
    description:
      'Returns the hosts of each step. Fails if a step could lose data, settings or the quorum. Changes nothing.',
    examples: [
      '- kubeadm_plan: { mode: cluster, hosts: "<%= hosts %>", servers: "<%= kubeadm_servers %>", answers: "<%= kubeadm_answers %>" }\n  register: plan',
    ],
  },
  args: z.strictObject({
    mode: z.enum(['cluster', 'upgrade', 'scale']).describe('The playbook.'),
    hosts: z.array(z.looseObject({})).describe('The hosts of this run, with their facts and wanted states.'),
    servers: z.array(text).describe('All servers of the inventory.'),
    joinable: z.array(text).nullable().default(null).describe('The hosts that may join. Default: all.'),
    answers: z
      .array(z.looseObject({}))
      .describe('The results of `kubeadm_cluster_info`, each with its `host`.'),
    etcd: bool.default(true).describe('Whether the servers run etcd.'),
    at_once: text.default('25%').describe('How many agents restart at the same time.'),
    force: bool.default(false).describe('Discard edits of the manifests of the control plane.'),
  }),
  readOnly: true,
  run({ at_once: atOnce, ...given }) {
    const request = { ...given, atOnce } as unknown as PlanRequest
    const plan = planCluster(request)
    const problems = planProblems(request, plan)
    if (problems.length > 0) throw new ModuleFailure(`${problems.join('; ')}. Nothing was changed`)
    return { fields: { ...plan } }
  },
})
