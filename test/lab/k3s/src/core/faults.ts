import fs from 'node:fs'
import { hostPath, readText } from './files.js'
import { Fatal, log, sleep } from './log.js'
import { version } from './version.js'

/** The points at which a test can make the stand-in slow, hang or fail. */
export type FaultPoint =
  | 'start'
  | 'self-check'
  | 'join'
  | 'promotion'
  | 'api-ready'
  | 'node-ready'
  | 'drain'
  | 'cluster-reset'
  | 'upgrade'
  | 'snapshot-save'
  | 'cert-rotate'
  | 'token-rotate'
  | 'token-cache'
  | 'containerd'
  | 'secrets-encrypt'

/** The timings of the stand-in, in milliseconds. */
export interface Knobs {
  /** The time until an etcd learner is promoted. */
  promotionMs: number
  /** The time without heartbeats after which a node is NotReady (40 s in a real cluster). */
  nodeGraceMs: number
  /** Interval of node heartbeats. */
  heartbeatMs: number
  /** Interval at which server/manifests is read. */
  manifestsMs: number
  /** The time until the lease of a stopped server expires (45 s in a real cluster). */
  leaseMs: number
  /** The time after startup during which a server answers some requests with "runtime core not ready". */
  coreMs: number
}

/** An injected fault: `slow` waits for `ms`, `stuck` waits until the fault is removed, and `fail` throws `message`. */
export interface Fault {
  mode: 'slow' | 'stuck' | 'fail'
  ms?: number
  message?: string
  /** Restricts the fault to this version of the binary. */
  version?: string
  /** Restricts the fault to this node name. */
  node?: string
}

interface FaultsFile {
  faults?: Partial<Record<FaultPoint, Fault>>
  knobs?: Partial<Knobs>
}

const file = '/etc/tsplay-lab/k3s-faults.json'
const defaults: Knobs = {
  promotionMs: 300,
  nodeGraceMs: 8000,
  heartbeatMs: 1000,
  manifestsMs: 700,
  leaseMs: 9000,
  coreMs: 2000,
}

function load(): FaultsFile {
  // The control loops ask several times a second, and the error of a missing file is slow.
  const text = fs.existsSync(hostPath(file)) ? readText(hostPath(file)) : undefined
  if (text === undefined || text.trim() === '') return {}
  try {
    return JSON.parse(text) as FaultsFile
  } catch {
    log('warning', `${file} is not valid JSON; no faults are active`)
    return {}
  }
}

/** Returns the current timings. */
export function knobs(): Knobs {
  return { ...defaults, ...load().knobs }
}

/** Returns the fault that is active at a point for this version and node, if any. */
export function activeFault(point: FaultPoint, node?: string): Fault | undefined {
  const fault = load().faults?.[point]
  if (fault === undefined) return undefined
  if (fault.version !== undefined && fault.version !== version) return undefined
  if (fault.node !== undefined && node !== undefined && fault.node !== node) return undefined
  return fault
}

/** Applies the active fault at a point, if any: waits for `slow` and `stuck`, and throws Fatal for `fail`. */
export async function applyFault(point: FaultPoint, node?: string): Promise<void> {
  const started = Date.now()
  let logged = false
  for (;;) {
    const fault = activeFault(point, node)
    if (fault === undefined) return
    if (fault.mode === 'fail') throw new Fatal(fault.message ?? `fault injected at ${point}`)
    if (fault.mode === 'slow' && Date.now() - started >= (fault.ms ?? 5000)) return
    if (!logged) log('info', `fault switch: ${point} is ${fault.mode}`)
    logged = true
    await sleep(100)
  }
}
