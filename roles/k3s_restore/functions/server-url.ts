import { pure } from 'tsplay'
import { endpointOf } from 'tsplay/roles/lib/cluster/address.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'

/** Whether a node joins no restored server. A node of another installer may have a load balancer that the inventory lacks. */
export const k3sJoinsLostServer = pure(
  (
    { server, managed }: Pick<Installation, 'server' | 'managed'>,
    restored: readonly string[],
    former: readonly string[],
  ): boolean => {
    const address = endpointOf(server)?.host
    return address !== undefined && !restored.includes(address) && (managed || former.includes(address))
  },
)

/** Returns a regular expression for exactly this URL. */
export const k3sUrlPattern = pure((url: string): string => `${url.replace(/[^\w/:-]/g, '\\$&')}(?![\\w.:])`)
