import { type Problem, versionCompare, wrongSetting } from 'tsplay/kit'
import { hasChange, minorOf } from '../../cluster/releases.js'

/* In the mode nftables, an older kube-proxy crashes on any set that a newer nft has written (kubernetes/kubernetes#136786). */

const fixedSince = ['v1.33.11', 'v1.34.7', 'v1.35.4']
const firstFatalNft = '1.1.3'

/** The settings of a kubeadm cluster. */
export interface ProxySettings {
  readonly release: string | null
  readonly mode?: unknown
  readonly disabled?: unknown
}

export const crashesOnSets = ({ release, mode, disabled }: ProxySettings): boolean =>
  mode === 'nftables' && disabled !== true && release !== null && !hasChange(release, fixedSince)

/** @param nft the output of `nft --version` on a host with the table, or an empty text */
export function proxyConflicts(release: string, nft: string): Problem[] {
  const version = /v(\d+\.\d+\.\d+)/.exec(nft)?.[1]
  if (version === undefined || versionCompare(version, firstFatalNft) < 0) return []
  const patch = fixedSince.find((each) => minorOf(each) >= minorOf(release))
  return [
    wrongSetting(
      { setting: 'kubeadm_proxy_config', path: ['mode'] },
      `in the mode nftables, kube-proxy ${release} crashes on the sets that nft ${version} writes for the table inet tsplay-web, and Services stop working`,
      `Set kubeadm_version to ${patch} or a later patch`,
      'Or remove mode: nftables',
    ),
  ]
}
