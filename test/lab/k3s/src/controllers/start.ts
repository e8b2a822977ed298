import type { ServerContext } from '../api/context.js'
import { knobs } from '../core/faults.js'
import { log, reason } from '../core/log.js'
import { Conflict, Unavailable } from '../store/kv.js'
import { reconcileCharts } from './charts.js'
import { leadControllers } from './election.js'
import { reconcileNodeLifecycle } from './lifecycle.js'
import { deployManifests } from './manifests.js'
import { reconcileMembers } from './members.js'
import { reconcileRoles } from './roles.js'
import { schedule } from './schedule.js'
import { reconcileWorkloads } from './workloads.js'

/** One iteration of a control loop, which reconciles part of the cluster state. */
export type Controller = (context: ServerContext) => Promise<void>

const intervalMs = 250

function startLoop(context: ServerContext, onAllServers: boolean, run: Controller, ms: number): () => void {
  let timer: NodeJS.Timeout | undefined
  let running = true
  const tick = async (): Promise<void> => {
    try {
      if (onAllServers || context.store.replica.isLeader) await run(context)
    } catch (error) {
      if (!(error instanceof Conflict) && !(error instanceof Unavailable)) log('error', reason(error))
    }
    if (running) timer = setTimeout(() => void tick(), ms)
  }
  void tick()
  return () => {
    running = false
    clearTimeout(timer)
  }
}

/** Starts all control loops, and returns a function that stops them. Most run only while this server is the leader. */
export function startControllers(context: ServerContext): () => void {
  const stops = [
    startLoop(context, true, reconcileRoles, 500),
    startLoop(context, true, deployManifests, knobs().manifestsMs),
    startLoop(context, false, leadControllers, 2000),
    ...[reconcileNodeLifecycle, reconcileMembers, reconcileWorkloads, reconcileCharts, schedule].map((run) =>
      startLoop(context, false, run, intervalMs),
    ),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}
