/** A cluster layout in the test matrix: an example inventory mapped onto lab hosts. */
export interface Topology {
  /** The hosts in each inventory group. Groups that are not listed are empty. */
  readonly groups: Readonly<Record<string, readonly string[]>>
  readonly servers: readonly string[]
  /** The servers that run the API server. */
  readonly api: readonly string[]
  readonly agent: string
  /** The group to which the `scale` step adds the `spare` host. */
  readonly pool: string
  readonly spare: string
  readonly datastore: 'sqlite' | 'etcd' | 'external'
  readonly steps: readonly string[]
}

const threeServers = ['server-1', 'server-2', 'server-3']
const standardLayout = (servers: string[], pool = 'agent') => ({
  groups: { server: servers, [pool]: ['agent-1'] },
  servers,
  api: servers,
  agent: 'agent-1',
  pool,
  spare: 'agent-2',
})

/** The host that runs PostgreSQL. */
export const databaseHost = 'server-3'

/**
 * The test matrix. `init`, `absent`, `unfinished`, `backups`, `defaults` and `sudo-rs` use the inventory written by `tsplay init`; `apply`, `broken` and `random` use that of `ha`; the others use the files in inventories/.
 * Each step is listed only for the topologies that affect its behaviour.
 */
export const topologies = {
  single: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: [
      'newBadController',
      'create',
      'verify',
      'stopped',
      'badFlags',
      'badValues',
      'goodController',
      'deadApi',
      'scale',
      'drain',
      'volumes',
      'reinstalled',
      'lostWorkload',
      'renamed',
      'backup',
      'token',
      'upgrade',
      'rollback',
      'restore',
      'move',
      'reset',
    ],
  },
  ha: {
    ...standardLayout(threeServers, 'general'),
    datastore: 'etcd',
    steps: [
      'authorities',
      'create',
      'chain',
      'zones',
      'verify',
      'person',
      'groups',
      'faults',
      'quorum',
      'deleted',
      'badFlags',
      'badController',
      'killedController',
      'goodController',
      'backup',
      'refusals',
      'token',
      'upgrade',
      'restore',
      'move',
      'newAuthority',
      'survivor',
      'reset',
      'typo',
    ],
  },
  apply: {
    ...standardLayout(threeServers, 'general'),
    datastore: 'etcd',
    steps: [
      'applyCreate',
      'applyMarks',
      'applyAddons',
      'applyUpgrade',
      'applyPrune',
      'applyServer',
      'applyDead',
    ],
  },
  broken: {
    ...standardLayout(threeServers, 'general'),
    datastore: 'etcd',
    steps: [
      'create',
      'fullDisk',
      'fullTmp',
      'cordoned',
      'oldInventory',
      'spaceAlarm',
      'lostQuorum',
      'crashingApi',
      'damagedMember',
      'deadApi',
      'expiredCertificates',
      'changedAddress',
    ],
  },
  random: { ...standardLayout(threeServers, 'general'), datastore: 'etcd', steps: ['create', 'random'] },
  absent: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: ['create', 'cutAgent', 'withoutAgent', 'catchUp'],
  },
  unfinished: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: ['blockedPods', 'missingReplica', 'dns', 'upgrade', 'dnsKept', 'tokenWithBrokenAgent'],
  },
  split: {
    groups: { keepers: threeServers, front: ['agent-1'], zone_a: ['agent-2'] },
    servers: [...threeServers, 'agent-1'],
    api: ['agent-1'],
    agent: 'agent-2',
    pool: 'zone_a',
    spare: 'agent-3',
    datastore: 'etcd',
    steps: ['create', 'quorum', 'scale', 'backup', 'upgrade', 'token', 'rollback', 'move', 'reset'],
  },
  database: {
    ...standardLayout(['server-1', 'server-2']),
    datastore: 'external',
    steps: ['create', 'backup', 'token', 'restore', 'upgrade', 'reset'],
  },
  airgap: { ...standardLayout(['server-1']), datastore: 'sqlite', steps: ['offline', 'crashingApi'] },
  init: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: ['create', 'pools', 'budget', 'limit', 'channel', 'reset', 'plugin'],
  },
  defaults: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: [
      'quickStart',
      'application',
      'failedChart',
      'webSources',
      'upgradeInUse',
      'disableComponents',
      'restoreComponents',
      'lostVolume',
      'dualStack',
    ],
  },
  backups: {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: [
      'create',
      'tunnel',
      'expiringCertificate',
      'forcedReboot',
      'copiedBackup',
      'largeDatabase',
      'onlineBackups',
      'scheduledSqlite',
      'backupOnFullDisk',
      'scheduledEtcd',
      'reset',
    ],
  },
  'sudo-rs': {
    ...standardLayout(['server-1']),
    datastore: 'sqlite',
    steps: [
      'createWithRustTools',
      'backupInGit',
      'emptyToken',
      'lostPassword',
      'restoredIngress',
      'bundleAndReset',
    ],
  },
} as const satisfies Record<string, Topology>

export type TopologyName = keyof typeof topologies

/** Whether all packaged components run. The steps then check an application of their own. */
export const keepsDefaults = (name: TopologyName): boolean => name === 'defaults' || name === 'sudo-rs'
