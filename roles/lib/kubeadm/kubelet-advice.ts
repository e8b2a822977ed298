import { commandText } from 'tsplay/kit'
import { managers, policyAdvice } from '../node/manager-policies.js'
import type { KubeadmFacts, NodeSettings } from './types.js'

/** Returns a setting of the kubelet. A flag overrides the drop-in, and that overrides the patches. */
function settingOf(node: NodeSettings, key: string, flag: string): string | undefined {
  const patched = node.patches
    .filter(({ target }) => target === 'kubeletconfiguration')
    .flatMap(({ patch }) => Object(patch)[key] ?? [])
  return (node.kubeletArgs[flag] ?? node.kubelet[key] ?? patched.at(-1))?.toString()
}

/** Returns what the user must do so that the settings of a kubelet take effect. */
export function kubeletAdvice(node: NodeSettings, facts: KubeadmFacts): string | undefined {
  const advice = managers.flatMap((manager) => {
    const stored = facts.policies?.[manager]
    const wanted = settingOf(node, `${manager}ManagerPolicy`, `${manager}-manager-policy`)
    return stored === undefined ? [] : policyAdvice(manager, stored, wanted)
  })
  if (
    settingOf(node, 'serverTLSBootstrap', 'rotate-server-certificates') === 'true' &&
    !facts.has_serving_certificate
  )
    advice.push(
      `with serverTLSBootstrap, kubectl logs and exec fail until you approve each kubelet's certificate request: ${commandText('status')} names them`,
    )
  return advice.join('; ') || undefined
}
