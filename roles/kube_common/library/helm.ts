export { helm } from 'tsplay/roles/lib/kubernetes/helm.js'
