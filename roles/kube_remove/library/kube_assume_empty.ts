import { defineControl, z } from 'tsplay'
import { afterWipe, type Wiped } from 'tsplay/roles/lib/ownership/wiped.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubeAssumeEmpty = defineControl({
  name: 'kube_assume_empty',
  doc: {
    summary: 'Let later tasks see a host as it will be after a reset',
    description:
      'Replaces the facts of its installation, and its results of the survey. Changes nothing on the host.',
    examples: ['- kube_assume_empty: { facts: "<%= facts %>", installation: "<%= kube_installation %>" }'],
  },
  args: z.strictObject({
    facts: typed<Wiped['facts']>('The facts of the host.'),
    installation: typed<Wiped['installation']>('`kube_installation`'),
  }),
  run(found, control) {
    const { facts, installation } = afterWipe(found)
    control.replaceFacts(facts)
    return {
      facts: {
        kube_installation: installation,
        kube_owner: { state: 'none', reason: null, cluster: null, removable: false },
        kube_cluster_info: { answered: false },
        kube_is_empty: true,
      },
    }
  },
})
