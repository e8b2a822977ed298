import { EvaluationError, type Scope } from '../../expression/index.js'
import type { HostVarsFile } from '../../playbook/plays.js'
import type { Layer } from '../../vars/layers.js'
import type { HostRun } from '../host/host.js'

/** The variables loaded from a host's `vars_files`, and the first error, if any. */
export interface FilesOfHost {
  readonly layers: ReadonlyMap<Layer, Layer>
  readonly problem?: EvaluationError | undefined
}

interface CacheEntry {
  readonly facts: HostRun['facts']
  readonly found: FilesOfHost
}

const noFiles: FilesOfHost = { layers: new Map() }
const cache = new WeakMap<readonly HostVarsFile[], WeakMap<HostRun, CacheEntry>>()

/**
 * Loads the `vars_files` whose names depend on the host, keyed by the placeholder layer they replace. As in Ansible, a name
 * that cannot be evaluated is skipped until the host's facts are gathered. After that, it is an error.
 */
export function filesOfHost(files: readonly HostVarsFile[], host: HostRun, scope: () => Scope): FilesOfHost {
  if (files.length === 0) return noFiles
  const byHost = cache.getOrInsertComputed(files, () => new WeakMap<HostRun, CacheEntry>())
  const last = byHost.get(host)
  if (last && last.facts === host.facts) return last.found
  const found = readAll(files, host, scope())
  byHost.set(host, { facts: host.facts, found })
  return found
}

function readAll(files: readonly HostVarsFile[], host: HostRun, scope: Scope): FilesOfHost {
  const layers = new Map<Layer, Layer>()
  let problem: EvaluationError | undefined
  for (const file of files) {
    try {
      const names = evaluateNames(file, host, scope)
      if (names) layers.set(file.place, file.read(names))
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error
      problem ??= error
    }
  }
  return { layers, problem }
}

function evaluateNames(file: HostVarsFile, host: HostRun, scope: Scope): string[] | undefined {
  try {
    return file.names.map((name) => String(name.evaluate(scope)))
  } catch (error) {
    if (error instanceof EvaluationError && !host.facts) return undefined
    throw error
  }
}
