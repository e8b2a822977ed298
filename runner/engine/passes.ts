/** Passes: the plays of a part with `pass` in its header run on request, each time on hosts without variables or facts. */
import type { Play } from '../playbook/plays.js'
import { playbookVariables } from '../run-names.js'
import type { Run } from './context.js'
import { createHostRun, type HostRun, isRemoved, setState, updateHost } from './host/host.js'
import { createLiveInventory } from './run-inventory.js'

/** An item of `tsplay_passes`. */
export interface Pass {
  readonly name: string
  /** They override all other variables. */
  readonly vars?: Readonly<Record<string, unknown>>
}

/** Returns the passes that the tasks of a run, or of a pass, have asked for. */
export function requestedPasses({ hosts }: Run): Pass[] {
  const lists = [...hosts.values()].map(({ variables }) => variables.get(playbookVariables.passes))
  return [...((lists.find(Boolean)?.value.constant?.value ?? []) as Pass[])]
}

/** Returns the indexes of the plays from this one on, up to the first that belongs to no pass. */
export function sectionAt(plays: readonly Play[], start: number): number[] {
  const end = plays.findIndex(({ pass }, index) => index > start && pass === undefined)
  return [...plays.keys()].slice(start, end < 0 ? undefined : end)
}

/** Creates the run of a pass. It shares the connections, the counts and the summaries. `--resume` repeats it whole. */
export function beginPass(run: Run, { vars = {} }: Pass): Run {
  const hosts = new Map<string, HostRun>(
    [...run.hosts].map(([name, { stats }]) => [name, { ...createHostRun(name), stats }]),
  )
  return {
    ...run,
    hosts,
    inventory: createLiveInventory(run.inventory.current, hosts),
    options: { ...run.options, extraVars: new Map([...run.options.extraVars, ...Object.entries(vars)]) },
    progress: undefined,
  }
}

/** Gives the counts and the failures of a pass to its run. */
export function endPass(run: Run, pass: Run): void {
  for (const [name, host] of pass.hosts) {
    updateHost(run.hosts.getOrInsertComputed(name, createHostRun), { stats: host.stats })
    if (isRemoved(host)) setState(run.hosts.get(name)!, host.state)
  }
}
