import { type Installations, readOthers } from './installations.js'
import { type Installation, readInstallation } from './k3s/read.js'

/** What a run knows of the installation of a host. */
export interface Wiped {
  readonly facts: { readonly k3s?: Installation; readonly kubeadm?: object }
  readonly installation: Installations
}

/** Returns what will be left of it after a reset. */
export function afterWipe({ facts: { kubeadm }, installation }: Wiped): Wiped {
  const k3s = { ...readInstallation([]), problem: null }
  const withoutKubeadm = kubeadm && {
    ...kubeadm,
    ...{
      role: null,
      installed: null,
      unit: null,
      service: null,
      state: {},
      found: null,
      etcd_dir: null,
      ca: null,
    },
    ...{ holds_ports: false, foreign: false, has_data: false, busy: false, has_serving_certificate: false },
    ...{ kubelet_files: null, edited: [], conflicts: [], policies: {}, staged: [], cni_files: [] },
  }
  return {
    facts: { k3s, ...(withoutKubeadm && { kubeadm: withoutKubeadm }) },
    installation: { ...installation, k3s, kubeadm: readOthers([]).kubeadm },
  }
}
