import { pure } from 'tsplay'
import type { Download } from 'tsplay/roles/kube_cluster/interface.js'

/** The checksums in the release notes of Helm. */
const checksums: Readonly<Record<string, string>> = {
  'helm-v4.2.0-linux-amd64.tar.gz': '97dbeb971be4ac4b27e3839976d9564c0fb35c6f3b1da89dd1e292d236af4096',
  'helm-v4.2.0-linux-arm64.tar.gz': '1f8de130dfbd04de64978e7b852a7a547be1404956a366608276d2520b678670',
}

/** Returns the name and the checksum of Helm's archive. */
export const kubeadmHelmArchive = pure((version: string, architecture: string, given: string | null) => {
  const name = `helm-${version}-linux-${architecture}.tar.gz`
  const sha256 = given?.toLowerCase() ?? checksums[name] ?? ''
  if (!/^[\da-f]{64}$/.test(sha256))
    throw new Error(`set kubeadm_helm_sha256 to the SHA-256 checksum of ${name}`)
  return { name, sha256 }
})

/** Lists the archives of Helm for `airgap_dir`. */
export const kubeadmHelmDownloads = pure(
  (input: {
    kubeadm_helm_mirror: string
    kubeadm_helm_version: string
    kubeadm_helm_sha256: string | null
    kubeadm_airgap_root: string
    kube_architectures: readonly string[]
  }): Download[] =>
    input.kube_architectures.map((arch) => {
      const { name, sha256 } = kubeadmHelmArchive(input.kubeadm_helm_version, arch, input.kubeadm_helm_sha256)
      return {
        url: `${input.kubeadm_helm_mirror}/${name}`,
        dest: `${input.kubeadm_airgap_root}/${name}`,
        sha256,
      }
    }),
)
