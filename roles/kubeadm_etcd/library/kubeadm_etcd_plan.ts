import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { etcdProblems } from 'tsplay/roles/lib/kubeadm/etcd/guards.js'
import { planEtcd } from 'tsplay/roles/lib/kubeadm/etcd/plan.js'
import type { EtcdRequest } from 'tsplay/roles/lib/kubeadm/etcd/types.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubeadmEtcdPlan = defineControl({
  name: 'kubeadm_etcd_plan',
  doc: {
    summary: 'Plan the steps of the etcd hosts of a kubeadm cluster',
    description:
      'Returns `steps`, and the hosts that are `certified`. Fails if a step could lose data or the quorum. Changes nothing.',
    examples: ['- kubeadm_etcd_plan: { mode: cluster, survey: "<%= survey %>" }\n  register: plan'],
  },
  args: z.strictObject({
    mode: z.enum(['cluster', 'restore', 'renew', 'reset']).describe('The operation.'),
    survey: typed<Pick<EtcdRequest, 'hosts' | 'servers'>>('What `kubeadmEtcdSurvey` returns.'),
    own_ca: bool.default(false).describe('Whether cluster_ca_dir is set.'),
  }),
  readOnly: true,
  run({ mode, survey, own_ca: ownCa }) {
    const request = { mode, ...survey, ownCa }
    const plan = planEtcd(request)
    const problems = etcdProblems(request, plan)
    if (problems.length > 0)
      throw new ModuleFailure(problems).coded('unsupported-change').concluding('Nothing was changed')
    return { fields: { ...plan } }
  },
})
