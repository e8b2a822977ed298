import { defineFacts } from 'tsplay'
import { printFile } from 'tsplay/roles/lib/cluster/host-files.js'
import { kubeadmScript, readOthers } from 'tsplay/roles/lib/ownership/installations.js'
import { installationSection } from 'tsplay/roles/lib/ownership/k3s/script.js'

/** `facts.kube_identity`: the result of the module kube_installation, except for `k3s`. Only root can read all of it. */
export const kubeIdentity = defineFacts({
  script: `say kube_identity\n${printFile}${kubeadmScript}`,
  parse: ({ all }) => ({
    ...readOthers(all('kube_identity')),
    /** Whether `facts.k3s` equals the module's `k3s`. */
    has_k3s_facts: all(installationSection).length > 0,
  }),
})
