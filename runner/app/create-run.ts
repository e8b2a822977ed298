import { setMaxListeners } from 'node:events'
import { resolve } from 'node:path'
import type { Run } from '../engine/context.js'
import { createCustomStats } from '../engine/custom-stats.js'
import { createQueryHost, queryDirectly } from '../engine/host/batched-queries.js'
import { createHosts } from '../engine/play/play.js'
import { createStepGate } from '../engine/play/step-gate.js'
import { createLiveInventory } from '../engine/run-inventory.js'
import { createAppliers } from '../engine/task/applier.js'
import type { Emit } from '../events.js'
import { AllowedEffects } from '../expression/effects.js'
import { createLimit } from '../limits.js'
import { RunStore } from '../modules/kit/run-store.js'
import type { Plan } from '../playbook/plays.js'
import type { Redactor } from '../secrets/redact.js'
import type { Ask } from '../transport/transport.js'
import { readVersion } from '../version.js'
import type { AppOptions } from './options/options.js'
import type { Passwords } from './passwords.js'
import type { ProcessContext } from './process-context.js'

/** The services that a run depends on. */
export interface RunParts {
  readonly ask: Ask
  readonly redactor: Redactor
  readonly emit: Emit
  readonly connections: Run['connections']
  readonly passwords: Passwords
}

/** Creates a run from a plan and options. */
export function createRun(plan: Plan, options: AppOptions, context: ProcessContext, parts: RunParts): Run {
  const hosts = createHosts([...plan.inventory.hosts.keys()])
  for (const password of Object.values(parts.passwords)) if (password) parts.redactor.add(password)
  const kill = context.kill ? AbortSignal.any([context.kill, context.abort]) : context.abort
  // Every host may add a listener, so disable Node's listener leak warning.
  setMaxListeners(0, kill)
  return {
    plan,
    options: {
      version: readVersion(),
      check: options.check,
      diff: options.diff,
      failOnChange: options.failOnChange,
      locksFirst: options.locksFirst,
      predicts: options.check && options.review !== undefined,
      forks: options.forks,
      limit: options.limit,
      shard: options.shard,
      isInPod: context.pod !== undefined,
      tags: options.tags,
      skipTags: options.skipTags,
      forceHandlers: options.forceHandlers,
      prefetch: !options.noPrefetch,
      verbosity: options.verbosity,
      extraVars: options.extraVars,
      inventories: options.inventories.map((each) =>
        each.includes(',') ? each : resolve(context.cwd, each),
      ),
      settings: options.ansible?.shown,
      connection: {
        user: options.user,
        connection: options.connection,
        sshCommonArgs: options.sshCommonArgs,
        sshExtraArgs: options.sshExtraArgs,
        sshArgs: options.ansible?.sshArgs,
        port: options.ansible?.port,
        checksHostKeys: options.ansible?.checksHostKeys ?? true,
        password: parts.passwords.connection,
        privateKey: options.privateKey,
        hostKeyPolicy: options.hostKeyPolicy,
        connectTimeoutMs: options.connectTimeoutMs,
        become: options.become,
        becomeUser: options.becomeUser,
        becomeMethod: options.becomeMethod,
        becomePassword: parts.passwords.become,
      },
    },
    emit: parts.emit,
    redactor: parts.redactor,
    secretNames: new Set(),
    effects: new AllowedEffects((text) => parts.emit({ type: 'message', level: 'warning', text })),
    ask: parts.ask,
    canAsk: context.canAsk ?? (context.ask !== undefined || process.stdin.isTTY === true),
    hosts,
    inventory: createLiveInventory(plan.inventory, hosts),
    customStats: createCustomStats(),
    summaries: new Map(),
    connections: parts.connections,
    queryHost: options.noPrefetch ? queryDirectly : createQueryHost(),
    store: new RunStore(),
    appliers: createAppliers(),
    forks: createLimit(options.forks),
    gate: options.step ? createStepGate(parts.ask) : undefined,
    stop: context.stop,
    kill,
    abort: context.abort,
  }
}
