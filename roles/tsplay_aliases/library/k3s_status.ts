import { kubeStatusModule } from 'tsplay/roles/kube_status/library/kube_status.js'
import { formerModule } from '../lib/former-module.js'

export const former = formerModule('k3s_status', kubeStatusModule, (args) => ({
  ...args,
  distribution: 'k3s',
}))
