import { kubeScalePlanModule } from 'tsplay/roles/kube_scale/library/kube_scale_plan.js'
import { formerModule } from '../lib/former-module.js'

export const former = formerModule('k3s_scale_plan', kubeScalePlanModule)
