import type { Control } from 'tsplay'
import { formatPosition } from 'tsplay/kit'
import { consents, consentWarning } from 'tsplay/roles/kube_cluster/lib/consent.js'

/** Names each consent that comes from the variables of a group or host, with its place. */
export const inventoryConsents = (scope: Control['scope']): string[] =>
  [...consents.keys()].flatMap((name) => {
    const { layer = '', span } = scope.explain?.(name)?.winner.origin ?? {}
    const warning = /-(group|host)-vars/.test(layer) && consentWarning(name, scope.lookup(name)?.value)
    return warning ? `${warning}${span ? ` (${formatPosition(span)})` : ''}` : []
  })
