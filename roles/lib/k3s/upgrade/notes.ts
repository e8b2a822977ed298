import { refusesCgroupV1 } from '../../cluster/cgroups.js'
import { isOlder, type Release } from '../../cluster/releases.js'
import { removedFlags } from '../../cluster/removed-flags.js'

/** The node properties that determine which release notes apply. */
export interface Upgrade {
  /** The running release, or null if k3s is not installed. */
  readonly from: Release | null
  readonly to: Release
  /** The host's cgroup version, from the fact `cgroup.version`. */
  readonly cgroup: 1 | 2 | null
  /** Whether the node runs pods. */
  readonly agent: boolean
  readonly kubeletArgs: readonly string[]
  /** Components of k3s that `disable` turns off. */
  readonly disabled: readonly string[]
}

interface Note {
  readonly since: Release
  /** Whether k3s fails to start until the problem is fixed. */
  readonly blocks: boolean
  readonly appliesTo: (upgrade: Upgrade) => boolean
  readonly text: string
}

/** Breaking changes in k3s releases. */
const notes: readonly Note[] = [
  {
    since: 'v1.35.0+k3s1',
    blocks: true,
    appliesTo: ({ agent, cgroup, kubeletArgs, to }) =>
      agent && cgroup === 1 && refusesCgroupV1(to, kubeletArgs),
    text:
      'kubelet does not start on a host with cgroup v1: boot with systemd.unified_cgroup_hierarchy=1, ' +
      "or add 'fail-cgroupv1=false' to kubelet-arg of server_config_yaml and agent_config_yaml",
  },
  {
    since: 'v1.37.0+k3s1',
    blocks: false,
    appliesTo: ({ disabled }) => !disabled.includes('gateway-api-crd'),
    text:
      'k3s installs the CRDs of the Gateway API with its chart gateway-api-crd, and takes over existing ones: ' +
      'stop other tools from managing them, or add gateway-api-crd to k3s_disable',
  },
]

/** Only a warning, because k3s builds its own fork of the kubelet, which may keep a flag. */
function flagWarnings({ agent, from, to, kubeletArgs }: Upgrade): string[] {
  const flags = agent && from !== to ? removedFlags('kubelet', to, kubeletArgs) : []
  if (flags.length === 0) return []
  return [
    `the upstream kubelet of ${to} does not start with ${flags.join(', ')}: remove that from kubelet-arg`,
  ]
}

/** Returns the problems and warnings that apply to a node. Blocking notes apply even if it already runs the release. */
export function notesOn(upgrade: Upgrade): { problems: string[]; warnings: string[] } {
  const reached = notes.filter((note) => !isOlder(upgrade.to, note.since) && note.appliesTo(upgrade))
  const crossed = reached.filter(({ since }) => upgrade.from !== null && isOlder(upgrade.from, since))
  const line = ({ since, text }: Note) => `from ${since} on, ${text}`
  return {
    problems: reached.filter(({ blocks }) => blocks).map(line),
    warnings: [...crossed.filter(({ blocks }) => !blocks).map(line), ...flagWarnings(upgrade)],
  }
}
