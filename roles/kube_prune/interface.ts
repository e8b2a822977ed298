import type { Hosts } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Departures } from './lib/departures.js'

export interface Results {
  kube_departures: Omit<Departures, 'problems'>
}

export interface Variables {
  kube_dead_nodes: Hosts
  kube_hands_over: boolean
}
