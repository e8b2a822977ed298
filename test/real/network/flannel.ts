import { cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { arch } from '../../lab/kubeadm/images.js'
import { runOrThrow } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'

/** Returns the variables of a kubeadm cluster whose `airgap_dir` also has flannel. */
export async function withFlannel({ vars, dir }: Cluster, folder: string) {
  const files = join(dir, 'files')
  await runOrThrow('cp', ['-rs', `${vars.airgap_dir}/.`, files])
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.tar')))
    cpSync(join(folder, name), join(files, String(vars.kubeadm_version), arch, name))
  const manifest = join(folder, 'kube-flannel.yml')
  return {
    airgap_dir: files,
    api_vip: null,
    kubeadm_pod_network: 'flannel',
    kubeadm_network_manifest: manifest,
  }
}
