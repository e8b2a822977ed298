import { versionCompare } from 'tsplay/kit'
import { minorOf } from '../cluster/releases.js'

/** The minimum version in each containerd series, by Kubernetes minor version. Source: containerd's RELEASES.md. */
const minVersionsByMinor: Readonly<Record<number, readonly string[]>> = {
  32: ['1.6.36', '1.7.24', '2.0.1'],
  33: ['1.6.36', '1.7.24', '2.0.4'],
  34: ['1.6.39', '1.7.28', '2.0.6', '2.1.3'],
  35: ['1.7.28', '2.1.5'],
  36: ['2.2.0'],
}

const seriesOf = (version: string): string => version.replace(/\d+$/, '')

/** Rejects containerd 1.x for Kubernetes v1.38 and later, whose kubelet needs a CRI call that 1.x lacks. */
export const containerdProblem = (version: string, release: string): string | false =>
  minorOf(release) >= 38 &&
  version.startsWith('1.') &&
  `runtime: the kubelet ${release} does not start with containerd ${version}: install containerd 2, such as containerd.io of Docker's repository`

export function containerdWarning(version: string, release: string): string | false {
  const minimumVersions = minVersionsByMinor[Math.min(minorOf(release), 36)] ?? []
  const wanted = minimumVersions.find((first) => versionCompare(`${seriesOf(version)}0`, first) <= 0)
  return (
    wanted !== undefined &&
    versionCompare(version, wanted) < 0 &&
    `containerd recommends ${wanted} or later for Kubernetes ${release}, but this host has ${version}`
  )
}
