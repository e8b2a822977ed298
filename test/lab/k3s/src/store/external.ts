import { log, reason, sleep } from '../core/log.js'
import { etcdGateway, type Gateway, type KeyValue } from './gateway.js'
import {
  applyChange,
  Conflict,
  checkGuards,
  emptyKv,
  fromSnapshot,
  type Kv,
  type Snapshot,
  type Txn,
  toSnapshot,
  Unavailable,
} from './kv.js'
import type { Member } from './members.js'
import type { Store } from './store.js'

/** The options for opening an external datastore. */
export interface ExternalOptions {
  /** The value of `datastore-endpoint`. */
  endpoint: string
  nodeName: string
  address: string
  /** Handles requests that servers forward to the leader. */
  handle: (route: string, body: unknown) => Promise<unknown>
}

const prefix = '/standin/'
const stateKey = `${prefix}state`
const leaderKey = `${prefix}leader`
const leaseSeconds = 3

/** A local copy of the data in the external database: the state, the servers, the leader and the node heartbeats. */
class ExternalState {
  readonly kv: Kv = emptyKv()
  members: Member[] = []
  leaderSince = 0
  private stateMod = '0'
  private lastContactAt = 0
  private readonly beats = new Map<string, string>()

  constructor(
    private readonly gateway: Gateway,
    private readonly options: ExternalOptions,
  ) {}

  /** Leadership expires with the lease: without contact to the database, another server may have taken over. */
  get isLeader(): boolean {
    return this.leaderSince > 0 && Date.now() - this.lastContactAt < leaseSeconds * 1000
  }

  async pull(): Promise<Kv> {
    const requestedAt = Date.now()
    const found = new Map((await this.gateway.list(prefix)).map((each) => [each.key, each]))
    this.lastContactAt = requestedAt
    const state = found.get(stateKey)
    if (state !== undefined && Number(state.mod) > Number(this.stateMod)) this.loadState(state)
    const entriesUnder = (folder: string): KeyValue[] =>
      [...found.values()].filter((each) => each.key.startsWith(`${prefix}${folder}/`))
    this.members = entriesUnder('servers').map(({ key, value }) => {
      const name = key.slice(`${prefix}servers/`.length)
      return { id: name, name, nodeName: name, address: value, learner: false, since: 0 }
    })
    const isLeader = found.get(leaderKey)?.value === this.options.nodeName
    if (isLeader !== this.leaderSince > 0) this.leaderSince = isLeader ? Date.now() : 0
    for (const { key, mod } of entriesUnder('beats'))
      if (this.beats.get(key) !== mod) await this.recordHeartbeat(key, mod)
    return this.kv
  }

  private loadState({ value, mod }: KeyValue): void {
    Object.assign(this.kv, fromSnapshot(JSON.parse(value) as Snapshot))
    this.stateMod = mod
  }

  private async recordHeartbeat(key: string, mod: string): Promise<void> {
    this.beats.set(key, mod)
    await this.options.handle('/beat', { node: key.slice(`${prefix}beats/`.length) })
  }

  /** Applies a transaction with compare-and-swap, retrying if another server wrote first. @throws Conflict, Unavailable */
  async txn(txn: Txn): Promise<void> {
    for (let attempt = 0; attempt < 20; attempt += 1) {
      const { term, rev } = await this.pull()
      checkGuards(this.kv, txn)
      const next = fromSnapshot(structuredClone(toSnapshot(this.kv)))
      const change = { term, rev: rev + 1, prevTerm: term, prevRev: rev }
      applyChange(next, { ...change, set: txn.set ?? {}, del: txn.del ?? [] })
      const value = JSON.stringify(toSnapshot(next))
      if (await this.gateway.put({ key: stateKey, value, ifMod: this.stateMod }))
        return void (await this.pull())
      await sleep(10 + Math.random() * 40)
    }
    throw new Conflict('the database is too busy')
  }
}

/** Renews this server's lease and registration, and makes it the leader if there is none. Returns the lease. */
async function renewMembership(
  gateway: Gateway,
  { nodeName, address }: ExternalOptions,
  lease: string,
): Promise<string> {
  const alive = lease !== '' && (await gateway.keepAlive(lease))
  const activeLease = alive ? lease : await gateway.grant(leaseSeconds)
  if (!alive) await gateway.put({ key: `${prefix}servers/${nodeName}`, value: address, lease: activeLease })
  await gateway.put({ key: leaderKey, value: nodeName, lease: activeLease, ifMod: '0' })
  return activeLease
}

/** Opens an external etcd as the datastore, and waits until it responds. */
export async function openExternal(options: ExternalOptions): Promise<Store> {
  const gateway = etcdGateway(options.endpoint)
  const shared = new ExternalState(gateway, options)
  let lease = ''
  let running = true
  const tick = async (): Promise<void> => {
    lease = await renewMembership(gateway, options, lease)
    await shared.pull()
  }
  for (;;) {
    try {
      await tick()
      break
    } catch (error) {
      log('warning', `Failed to connect to the datastore, will retry: ${reason(error)}`)
      await sleep(1000)
    }
  }
  void (async () => {
    for (; running; await sleep(500)) await tick().catch((error: unknown) => log('warning', reason(error)))
  })()
  return {
    kind: 'external',
    id: options.nodeName,
    replica: {
      kv: shared.kv,
      get members() {
        return shared.members
      },
      get isLeader() {
        return shared.isLeader
      },
      get leaderSince() {
        return shared.leaderSince
      },
      live: () => new Set(shared.members.map(({ id }) => id)),
      hasCaughtUp: () => true,
    },
    read: () => shared.pull(),
    txn: (txn) => shared.txn(txn),
    forwardToLeader: async <T>(route: string, body: unknown): Promise<T> => {
      if (shared.isLeader) return (await options.handle(route, body)) as T
      if (route !== '/beat') throw new Unavailable(`${route} is asked of the one that leads`)
      const { node } = body as { node: string }
      await gateway.put({ key: `${prefix}beats/${node}`, value: '' })
      return { ok: true } as T
    },
    stop: () => {
      running = false
    },
  }
}
