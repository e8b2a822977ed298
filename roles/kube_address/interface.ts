import type { FoundAddress } from './lib/addresses.js'

export interface Results {
  kube_found_addresses: Readonly<Record<string, FoundAddress>>
}
