/** What the shared roles know of kubespray's inventories, which the kubeadm distribution translates. */
export { agentsOf, serversOf } from 'tsplay/roles/kubeadm_kubespray/lib/groups.js'
export { isKubesprayVariable, translatedNames } from 'tsplay/roles/kubeadm_kubespray/lib/variables.js'
