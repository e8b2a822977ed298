import { kubeVerifyModule } from 'tsplay/roles/kube_verify/library/kube_verify.js'
import { formerModule } from '../lib/former-module.js'
import { withPorts } from '../lib/former-network.js'

export const former = formerModule('k3s_verify', kubeVerifyModule, withPorts)
