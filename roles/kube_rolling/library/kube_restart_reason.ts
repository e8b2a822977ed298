import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import type { RestartReason } from 'tsplay/roles/lib/node/reasons.js'

export const kubeRestartReason = defineControl({
  name: 'kube_restart_reason',
  doc: {
    summary: 'Add reasons to restart a node',
    description: 'Adds them to `kube_restart_reasons` of the host. The distribution plans the restart.',
    examples: ['- kube_restart_reason: { names: [/etc/rancher/k3s/registries.yaml] }'],
  },
  args: z.strictObject({
    names: z.array(text).describe('What has changed: paths, or a few words for the plan.'),
    needs: z.enum(['service', 'runtime', 'pods']).default('service').describe('What must restart.'),
  }),
  sets: ['kube_restart_reasons'],
  run({ names, needs }, { scope }) {
    const earlier = (scope.lookup('kube_restart_reasons')?.value ?? []) as readonly RestartReason[]
    const others = earlier.filter(({ name }) => !names.includes(name))
    return { facts: { kube_restart_reasons: [...others, ...names.map((name) => ({ name, needs }))] } }
  },
})
