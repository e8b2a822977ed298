import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { planProblems } from 'tsplay/roles/lib/kubeadm/guards.js'
import { phasesOf } from 'tsplay/roles/lib/kubeadm/phases.js'
import { type PlanRequest, planCluster } from 'tsplay/roles/lib/kubeadm/plan.js'

export const kubeadmPlan = defineControl({
  name: 'kubeadm_plan',
  doc: {
    summary: 'Find the changes that bring a kubeadm cluster to its inventory',
    description:
      'Returns the hosts of each step, and the same as `phases` for `kube_plan`. Fails if a step could lose data or settings. Changes nothing.',
    examples: [
      '- kubeadm_plan: { mode: cluster, hosts: "<%= hosts %>", servers: "<%= kubeadm_servers %>", answers: "<%= kube_answers %>" }\n  register: plan',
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
    etcd_hosts: bool.default(false).describe('Whether tsplay runs etcd on separate hosts.'),
    force: bool.default(false).describe('Discard edits of the manifests of the control plane.'),
    rebuilds: bool.default(false).describe('Whether a restore creates its temporary cluster.'),
  }),
  readOnly: true,
  run(given) {
    const request = given as unknown as PlanRequest
    const plan = planCluster(request)
    const problems = planProblems(request, plan)
    if (problems.length > 0)
      throw new ModuleFailure(problems).coded('unsupported-change').concluding('Nothing was changed')
    return { fields: { ...plan, phases: phasesOf(request.hosts, plan) } }
  },
})
