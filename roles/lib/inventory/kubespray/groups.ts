import type { Hosts } from '../../cluster/types.js'

export type Groups = Readonly<Record<string, Hosts>>

export const serversOf = (groups: Groups): Hosts => groups.kube_control_plane ?? groups['kube-master'] ?? []
export const agentsOf = (groups: Groups): Hosts => groups.kube_node ?? groups['kube-node'] ?? []
