import { type Controller, isControllerCrash } from './controllers.js'

/** A Lease, after two reads. */
export interface Lease {
  /** The host name of its holder. */
  readonly holder: string
  /** For how long the same process has renewed it. */
  readonly heldSeconds: number
  /** Whether that process still does. A Lease outlives its holder. */
  readonly isRenewed: boolean
}

/** What a server shows whose change has not proved itself. */
export interface Look {
  readonly host: string
  readonly hostname: string
  /** The time of the host, in seconds. */
  readonly time: number
  /** Empty if the server has no such change. */
  readonly controllers: readonly Controller[]
  /** Whether its previous files are still a way back. */
  readonly canRestore: boolean
  /** Whether a run has seen another server lead. */
  readonly isStandby: boolean
  /** The error for which an interrupted run has begun to roll it back. */
  readonly crash: string | null
  /** A line `COMPONENT ID` for each process that runs the controllers. */
  readonly processes: readonly string[]
  /** The lines with which these processes have ended since the change, the oldest first. */
  readonly ends: readonly string[]
  /** The Leases by name, if the API has answered this host. */
  readonly leases?: Readonly<Record<string, Lease>>
}

/** The state of the wait for the controllers. */
export interface Proof {
  /** `standby` means that an unchanged server leads. */
  readonly verdict: 'waiting' | 'proven' | 'standby' | 'crashed' | 'timeout'
  /** The errors of the components, each with its host. */
  readonly errors: readonly string[]
  readonly began: number
  /** Since when the API has answered, and no process has changed. */
  readonly steadySince: number | null
  /** The leases that were seen renewed. A holder with a long `leader-elect-retry-period` does not do so in every look. */
  readonly renewed: readonly string[]
  /** The processes of each host so far. */
  readonly seen: Readonly<Record<string, readonly string[]>>
}

export interface Limits {
  /** For how long a process must hold its lease. */
  readonly lead: number
  /** For how long a process without an election must run. */
  readonly run: number
  readonly timeout: number
}

/** A busy host may lose a lease once or twice. More ends are a crash, whatever the log says. */
const maxProcesses = 3

function errorOf({ host, ends, crash }: Look, processes: readonly string[]): string[] {
  if (crash !== null) return [crash]
  const lives = Map.groupBy(processes, (line) => line.split(' ')[0])
  const keepsEnding = [...lives.values()].some(({ length }) => length > maxProcesses)
  const error = ends.findLast(isControllerCrash) ?? (keepsEnding ? (ends.at(-1) ?? 'it keeps ending') : null)
  return error === null ? [] : [`${host}: ${error}`]
}

function stateOf(
  { name, lease }: Controller,
  looks: readonly Look[],
  { hasRun, renewed }: { hasRun: boolean; renewed: readonly string[] },
  limits: Limits,
) {
  if (lease === null) return hasRun ? 'proven' : 'waiting'
  const held = looks[0]!.leases?.[lease]
  // A holder that has just begun may be a changed server outside this run, which is about to crash.
  if (!held || !renewed.includes(lease) || held.heldSeconds < limits.lead) return 'waiting'
  const isChanged = ({ hostname, controllers }: Look) =>
    hostname.toLowerCase() === held.holder.toLowerCase() && controllers.some((each) => each.name === name)
  return looks.some(isChanged) ? 'proven' : 'standby'
}

/** Judges the changed servers after one more look at each. The first has asked the API. */
export function proofAfter(earlier: Proof | null, looks: readonly Look[], limits: Limits): Proof {
  const { time = 0, leases } = looks[0] ?? {}
  const changed = looks.filter(({ controllers }) => controllers.length > 0)
  const seen = Object.fromEntries(
    changed.map(({ host, processes }) => [
      host,
      [...new Set([...(earlier?.seen[host] ?? []), ...processes])],
    ]),
  )
  const isSteady =
    leases !== undefined &&
    changed.every(
      ({ host, processes }) =>
        processes.length > 0 && processes.every((each) => earlier?.seen[host]?.includes(each) ?? true),
    )
  const steadySince = isSteady ? (earlier?.steadySince ?? time) : null
  const errors = [...new Set(changed.flatMap((look) => errorOf(look, seen[look.host]!)))]
  const renewals = Object.entries(leases ?? {}).flatMap(([name, { isRenewed }]) => (isRenewed ? name : []))
  const renewed = [...new Set([...(earlier?.renewed ?? []), ...renewals])]
  const progress = { renewed, errors, began: earlier?.began ?? time, steadySince, seen }
  if (errors.length > 0) return { ...progress, verdict: 'crashed' }

  const hasRun = time - (steadySince ?? time) >= limits.run
  const states = changed.flatMap(({ controllers }) =>
    controllers.map((controller) => stateOf(controller, looks, { hasRun, renewed }, limits)),
  )
  if (!states.includes('waiting'))
    return { ...progress, verdict: states.includes('standby') ? 'standby' : 'proven' }
  if (time - progress.began < limits.timeout) return { ...progress, verdict: 'waiting' }
  const last = changed.flatMap(({ host, ends }) => ends.slice(-1).map((line) => `${host}: ${line}`))
  return { ...progress, verdict: 'timeout', errors: last }
}
