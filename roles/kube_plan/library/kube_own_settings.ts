import { defineControl, z } from 'tsplay'
import { documentedVariables } from 'tsplay/kit'
import { settingLines } from '../lib/own-settings.js'

export const kubeOwnSettings = defineControl({
  name: 'kube_own_settings',
  doc: {
    summary: 'Describe the settings that the user has given a host',
    description: 'Sets `kube_own_settings`, for the plan of a new cluster. It evaluates no template.',
    examples: ['- kube_own_settings: {}'],
  },
  args: z.strictObject({}),
  sets: ['kube_own_settings'],
  run(_args, { scope }) {
    const lines = [...documentedVariables()].flatMap(([name, { option }]) => {
      const { origin, value } = scope.explain?.(name)?.winner ?? {}
      if (!origin || !/(group|host|extra)-vars/.test(origin.layer)) return []
      // Values of single hosts would make the plan as long as the inventory.
      const isShown = !option.no_log && !origin.layer.includes('host-vars')
      return settingLines({ name, value: isShown ? value?.constant?.value : undefined })
    })
    return { facts: { kube_own_settings: lines.sort() } }
  },
})
