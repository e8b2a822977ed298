import { resolve } from 'node:path'
import { inventoryDigest } from '../../engine/resume/fingerprint.js'
import { checksumsOf, resumeVersion, type StartLine } from '../../engine/resume/start.js'
import { shardName } from '../../engine/shard/split.js'
import type { Plan } from '../../playbook/plays.js'
import { engineVariables } from '../../run-names.js'
import type { AppOptions } from '../options/options.js'
import { findPreviousRun, type PreviousRun } from './find.js'
import { createResumeRecord, type ResumeRecord } from './record.js'
import type { WatchedFiles } from './watch-files.js'

/** The inputs of a run that are known before any host is contacted. */
interface Request {
  readonly plan: Plan
  readonly options: AppOptions
  readonly cwd: string
  /** The journal directory. */
  readonly folder: string | undefined
  /** Registers a callback for the files that tasks read. */
  readonly watch: WatchedFiles['watch']
}

/**
 * Finds the run that `--resume` continues, and returns a function that opens this run's record under its journal name.
 * @throws InputError if the run cannot be resumed
 */
export function prepareResume(request: Request): {
  readonly past: PreviousRun | undefined
  /** The `--limit` of this run, which defaults to that of the resumed run. */
  readonly limit: string | undefined
  record(run: string | undefined): ResumeRecord | undefined
} {
  const { options, folder, watch } = request
  // Check mode, ad hoc tasks and runs in pods cannot be resumed.
  const isRecorded = folder !== undefined && !options.check && !options.showsResults && !options.on
  if (!isRecorded && options.resume === undefined)
    return { past: undefined, limit: options.limit, record: () => undefined }
  const requested = startOf(request)
  const previousRun =
    options.resume === undefined ? undefined : findPreviousRun(folder, options.resume, requested)
  const start = { ...requested, limit: requested.limit ?? previousRun?.limit }
  return {
    past: previousRun,
    limit: start.limit,
    record(run) {
      const location = isRecorded && run !== undefined ? { folder, run } : undefined
      return location || previousRun ? createResumeRecord(location, start, previousRun, watch) : undefined
    },
  }
}

/** Builds the first line of a run's record from its options. */
function startOf({ plan, options, cwd }: Request): StartLine {
  const { limit, tags, skipTags, startAtTask, extraVars, inventories, playbooks } = options
  return {
    type: 'start',
    v: resumeVersion,
    playbooks,
    inventories: inventories.map((each) => (each.includes(',') ? each : resolve(cwd, each))),
    inventory: inventoryDigest(plan.inventory.beside('all')),
    limit,
    shard: options.shard && shardName(options.shard),
    tags,
    skipTags,
    startAtTask,
    // The variable `announces` only selects the output, which may differ when the run is resumed.
    extraVars: checksumsOf(new Map([...extraVars].filter(([name]) => name !== engineVariables.announces))),
  }
}
