import { type Control, defineControl, z } from 'tsplay'
import { documentedVariables } from 'tsplay/kit'
import { isGiven } from 'tsplay/roles/lib/cluster/given.js'
import { settingLines, showsValue } from 'tsplay/roles/lib/plan/own-settings.js'

/** The names of `token` in other installers. */
const tokensOfOthers = ['k3s_token', 'k3s_control_token']

/** Evaluates a template. Hides an encrypted value, and paths of this machine, which would bind a saved plan to it. */
function computed(name: string, control: Control): unknown {
  const read = (variable: string): unknown => control.scope.lookup(variable)?.value
  try {
    const value = read(name)
    const text = typeof value === 'string' ? value.trim() : JSON.stringify(value)
    const isLocal = ['inventory_dir', 'playbook_dir'].some((each) => text.includes(`${read(each)}/`))
    return isLocal || control.redact(text) === '***' ? undefined : value
  } catch {
    // The task that needs the value reports the error.
    return undefined
  }
}

export const kubeOwnSettings = defineControl({
  name: 'kube_own_settings',
  doc: {
    summary: 'Describe the settings that the user has given a host',
    description: 'Sets `kube_own_settings`, for the plan of a new cluster.',
    examples: ['- kube_own_settings: {}'],
  },
  args: z.strictObject({}),
  sets: ['kube_own_settings'],
  run(_args, control) {
    const { scope } = control
    const other = scope.lookup('kube_is_server')?.value ? 'agent' : 'server'
    const lines = [...documentedVariables()].flatMap(([name, { option }]) => {
      const { value } = scope.explain?.(name)?.winner ?? {}
      if (![name, ...(name === 'token' ? tokensOfOthers : [])].some((each) => isGiven(scope, each))) return []
      if ([`${other}_config_yaml`, `extra_${other}_args`].includes(name)) return []
      if (option.no_log) return settingLines({ name, value: undefined })
      if (value?.constant) return settingLines({ name, value: value.constant.value })
      return settingLines({
        name,
        value: showsValue(name) && option.type !== 'path' ? computed(name, control) : undefined,
      })
    })
    return { facts: { kube_own_settings: lines.sort() } }
  },
})
