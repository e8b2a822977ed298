import { kubeRemovalPlanModule } from 'tsplay/roles/kube_remove/library/kube_removal_plan.js'
import { formerModule } from '../lib/former-module.js'

export const former = formerModule('k3s_removal_plan', kubeRemovalPlanModule)
