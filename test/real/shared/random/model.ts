import type { Cluster } from '../../driver/cluster.js'

/** The agent with the volume, and the agent that joins and leaves. */
export const [holder, spare] = ['agent-1', 'agent-2'] as const

/** The cluster under test. It starts healthy, with servers and the agent agent-1; the lab also has agent-2. */
export interface Subject {
  readonly cluster: Cluster
  /** Sets the next release in the inventory. */
  selectNextRelease(): unknown
  /** Runs after each sequence, before the hosts get their first addresses back. That can break the cluster. */
  checkHealth?(): Promise<void>
  /** Creates the cluster of the inventory again, on fresh hosts. */
  recreate(): Promise<void>
  /** Gives a host a new system. Default: a fresh host of the lab. */
  reinstall?(host: string): Promise<void>
}

export interface World extends Subject {
  readonly servers: readonly string[]
  /** The variables of the inventory before the first edit. */
  readonly vars: Readonly<Record<string, unknown>>
}

/** Mistakes that tsplay must refuse. */
export const refusedMistakes = ['no-holder', 'mixed-up', 'typo'] as const
/** Flags that keep a node from starting. */
export const badFlags = ['server-flag', 'agent-flag'] as const

/** What the inventory asks for. */
export interface Wanted {
  label?: string | undefined
  maxPods?: string | undefined
  manifest?: string | undefined
  hasSpare?: boolean
  isUpgraded?: boolean
  mistake?: (typeof refusedMistakes | typeof badFlags)[number] | undefined
}

/** What the test knows without asking the cluster. */
export interface Model {
  readonly servers: readonly string[]
  readonly isKubeadm: boolean
  wanted: Wanted
  /** The inventory that the cluster is known to match. */
  applied: Wanted | undefined
  /** The number of writes, which is also the content of the volume. */
  writes: number
  /** The values that the Secret may have. There are two after an unfinished restore. */
  secrets: number[]
  backup?: { readonly secret: number; readonly isUpgraded: boolean }
  /** Whether `scale` has left out the agent that joins and leaves. */
  isScaledDown?: boolean
  down: string[]
  full?: string | undefined
  swapped?: readonly [string, string] | undefined
  /** Whether the API may be down until a repair. */
  mayBeDown: boolean
  /** The operations that were interrupted, or that failed after a change. The latest is first. */
  unfinished?: readonly string[] | undefined
  /** Whether a fault was made since the cluster was last seen healthy. */
  isHurt: boolean
  /** Whether the last fault was the first, and has cut the holder. */
  isHolderCut?: boolean
  steps: number
}

export const newModel = (servers: readonly string[], isKubeadm: boolean): Model => ({
  servers,
  isKubeadm,
  wanted: {},
  applied: {},
  writes: 0,
  secrets: [0],
  down: [],
  mayBeDown: false,
  isHurt: false,
  steps: 0,
})

const textOf = (wanted: Wanted) =>
  Object.entries(wanted)
    .filter(([, value]) => value)
    .sort()
    .join()

/** Whether the cluster is healthy and matches the inventory. */
export const isSettled = ({ isHurt, applied, wanted }: Model): boolean =>
  !isHurt && applied !== undefined && textOf(applied) === textOf(wanted)

export const mustAnswer = ({ mayBeDown, down, servers }: Model): boolean =>
  !mayBeDown && servers.filter((server) => !down.includes(server)).length > servers.length / 2

export const nodesOf = ({ servers, wanted, isScaledDown }: Model): string[] => [
  ...servers,
  holder,
  ...(wanted.hasSpare && !isScaledDown ? [spare] : []),
]
