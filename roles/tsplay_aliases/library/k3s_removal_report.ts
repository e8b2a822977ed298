import { kubeRemovalReportModule } from 'tsplay/roles/kube_remove/library/kube_removal_report.js'
import { formerModule } from '../lib/former-module.js'

export const former = formerModule('k3s_removal_report', kubeRemovalReportModule, (args) => ({
  ...args,
  distribution: 'k3s',
}))
