import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { shippedRolesIn } from '../../runner/library/find.js'
import { type DocumentedRole, documentedRole } from '../../runner/library/role-options.js'
import { diskFiles } from '../../runner/syntax/files.js'

const folder = fileURLToPath(new URL('../../roles', import.meta.url))

export const shippedRoles = (): string[] => shippedRolesIn(folder, diskFiles())

/** The roles that users' playbooks may call. docs/role-code.md says what a later version keeps of them. */
export const publicRoles: readonly string[] = [
  ...['preflight', 'node_prep', 'container_runtime', 'cgroup_driver', 'firewall', 'api_vip'],
  ...['node_conformance', 'k3s_server', 'k3s_agent', 'k3s_upgrade', 'k3s_reset', 'k3s_rootless'],
  ...['k3s_docker', 'k3s_backup', 'k3s_certificates', 'k3s_power', 'kube_addons', 'kube_bundle'],
  ...['kube_kubeconfig', 'kube_node', 'kube_reboot', 'kube_remove', 'kube_rolling', 'kube_status'],
]

export const docsOf = (role: string): DocumentedRole => documentedRole(join(folder, role), diskFiles())

/** Returns the settings of all entry points of a role. */
export const optionsOf = (role: string): DocumentedRole['options'] => docsOf(role).options
