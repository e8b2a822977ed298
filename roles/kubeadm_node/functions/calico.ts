import { pure } from 'tsplay'

/** The SHA-256 checksums of calico-vxlan.yaml. A new cluster gets the first version. */
const digests: Readonly<Record<string, string>> = {
  'v3.31.7': '324475bc90d0fc6b432092b91a011190fdaed47823fcc936762ea58507c6a5a3',
  'v3.31.2': '4be1e091e5ac0d4725aac465bd72fbc7078046340099babe52f5174d14686999',
}

/**
 * Returns the default manifest of Calico. A cluster keeps an earlier default, because a new version restarts its pod network.
 * @param image that of the running calico-node, or an empty text
 */
export const kubeadmCalicoManifest = pure((image: string) => {
  const versions = Object.keys(digests)
  const version = versions.find((each) => image.endsWith(`:${each}`)) ?? versions[0]!
  return {
    url: `https://raw.githubusercontent.com/projectcalico/calico/${version}/manifests/calico-vxlan.yaml`,
    sha256: digests[version]!,
    isKept: version !== versions[0],
  }
})
