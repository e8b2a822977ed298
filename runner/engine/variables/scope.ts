import type { CacheStore } from '../../expression/variable-cache.js'
import type { Layer } from '../../vars/layers.js'
import { createScope, createSharingScope, type HostScope } from '../../vars/scope.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { confirmReads } from './comparisons.js'
import { type FilesOfHost, filesOfHost } from './host-vars-files.js'
import { hostVariables } from './hostvars.js'
import { extraVarsOf, layerOf } from './layers.js'
import { MagicVariables, type ScopeParts, scopesOfHosts } from './magic.js'
import { hideValue } from './secrets.js'
import { stackFor } from './stacks.js'

/** Creates the scope with all variables that are visible to a task on a host. */
export function taskScope(run: Run, batch: Batch, host: HostRun, parts: ScopeParts = {}): HostScope {
  return createSharingScope({
    stack: stackFor(run, batch, host, parts, () => playLayers(run, batch, host)),
    magic: new MagicVariables(run, batch, host, parts, taskScope),
    cache: {
      own: host.computed,
      latest: sharedCacheOf(run),
      confirm: (reads) =>
        confirmReads(reads, run, batch, (view) => hostVariables(view, host, scopesOfHosts(batch, taskScope))),
    },
    cachesTemplates: run.options.prefetch,
    onVariable: run.onVariable,
    effects: run.effects,
    functions: run.plan.library.functions,
    onComputed: (name, value) => hideValue(run, name, value),
    mergesMappings: batch.play.mergesMappings,
    set: host.variables,
  })
}

const sharedCaches = new WeakMap<Run['redactor'], CacheStore>()

/** Returns the shared value cache. It is per redactor, because computing a value is what registers it as a secret. */
function sharedCacheOf({ redactor }: Run): CacheStore {
  return sharedCaches.getOrInsertComputed(redactor, () => new WeakMap())
}

/** Returns the play's layers, with the host-specific `vars_files` filled in. */
function playLayers(run: Run, batch: Batch, host: HostRun): readonly Layer[] {
  const { layers, varsFilesOfHosts } = batch.play
  if (varsFilesOfHosts.length === 0) return layers
  const { layers: hostLayers } = varsFilesOf(run, batch, host)
  return layers.map((layer) => hostLayers.get(layer) ?? layer)
}

/** Loads a host's `vars_files`. Their names can use the inventory, facts, play variables and `-e`. */
export function varsFilesOf(run: Run, batch: Batch, host: HostRun): FilesOfHost {
  const { varsFilesOfHosts, layers } = batch.play
  return filesOfHost(varsFilesOfHosts, host, () =>
    createScope(
      [
        ...run.inventory.current.beside(batch.play.varsDirs).layersFor(host.name),
        ...layers,
        layerOf('vars-prompt', batch.playVars),
        extraVarsOf(run),
      ],
      new MagicVariables(run, batch, host, {}, taskScope),
      { functions: run.plan.library.functions },
    ),
  )
}
