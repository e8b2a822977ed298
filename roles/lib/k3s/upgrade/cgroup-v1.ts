import { refusesCgroupV1 } from '../../cluster/cgroups.js'
import type { Release } from '../../cluster/releases.js'
import type { Settings } from '../../cluster/types.js'

const allowance = 'fail-cgroupv1=false'

const kubeletArgsOf = (settings: Settings): string[] => [settings['kubelet-arg'] ?? []].flat().map(String)

/**
 * Returns the kubelet arguments that an upgrade adds to a node: those that the new release needs and the inventory has.
 * An explicit `fail-cgroupv1` on the node is not overruled, and a node with its own `config` would not read the drop-in.
 */
export function neededKubeletArgs(node: {
  readonly cgroup: number | null
  readonly release: Release
  readonly actual: Settings
  readonly given: Settings
}): string[] {
  const [actual, given] = [kubeletArgsOf(node.actual), kubeletArgsOf(node.given)]
  const canAdd = node.actual.config === undefined && !actual.some((arg) => arg.includes('fail-cgroupv1'))
  const isAllowed = !refusesCgroupV1(node.release, ['fail-cgroupv1', ...given])
  return node.cgroup === 1 && refusesCgroupV1(node.release, actual) && isAllowed && canAdd ? [allowance] : []
}
