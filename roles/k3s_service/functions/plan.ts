import { pure } from 'tsplay'
import { settingChanges, showValue } from 'tsplay/roles/k3s_cluster/lib/installation/changes.js'
import type { Installation } from 'tsplay/roles/k3s_cluster/lib/installation/read.js'
import { type Effective, listOf } from 'tsplay/roles/k3s_cluster/lib/installation/settings.js'
import type { LoopResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Setting } from 'tsplay/roles/kube_plan/lib/plan.js'

type FileResults = LoopResult<string | { dest?: string; path?: string; read?: boolean }>

interface Input {
  k3s_needs_start: boolean
  k3s_restart: boolean
  k3s_actual: Installation
  /** Null if the run writes no configuration. */
  k3s_planned: Effective | null
  k3s_from_release: Text
  k3s_release: Text
  k3s_creates_cluster: boolean
  k3s_planned_files: readonly string[]
}

/** Omitted from the plan step: labels and taints are changed through the API, and kube_node reports them. */
const registrationSettings = ['node-label', 'node-taint']
/** Matches the files from node_prep that k3s does not read. */
const hostOnlyFiles = /^\/etc\/(modules-load\.d|sysctl\.d|NetworkManager)\//
/** Matches the files whose changes are already listed as settings. */
const settingsFilePattern = /\.service$|\.env$|\/init\.d\//

function changedSettings({ k3s_actual: actual, k3s_planned: planned }: Input): Setting[] {
  const shown = (value: unknown): Text => (listOf(value).length === 0 ? null : showValue(value))
  return (planned ? settingChanges(actual, planned) : [])
    .filter(({ name }) => !registrationSettings.includes(name))
    .map(({ name, before, after }) => ({ name, before: shown(before), after: shown(after) }))
}

/** Returns the files that these loop tasks would write or delete and that k3s reads at startup. */
export const k3sChangedFiles = pure((...tasks: readonly (FileResults | undefined)[]): string[] =>
  tasks
    .flatMap((task) => task?.results ?? [])
    .filter(({ changed }) => changed)
    .flatMap(({ item }) =>
      typeof item === 'string' ? item : item.read === false ? [] : (item.dest ?? item.path ?? []),
    )
    .filter((path) => !hostOnlyFiles.test(path)),
)

/** Returns the kube_plan_step arguments that describe whether and why k3s would be started. */
export const k3sPlannedStep = pure((input: Input) => {
  const { k3s_actual: actual, k3s_from_release: before, k3s_release: after } = input
  if (!input.k3s_needs_start) return {}
  if (actual.role === null) return { action: input.k3s_creates_cluster ? 'create' : 'join', note: after }
  const settingChanges = changedSettings(input)
  const settings = [
    ...(after === null || before === after ? [] : [{ name: 'release', before, after }]),
    ...settingChanges,
    ...input.k3s_planned_files
      .filter((path) => settingChanges.length === 0 || !settingsFilePattern.test(path))
      .map((name) => ({ name })),
  ]
  const runs = actual.service === 'active' || actual.service === 'activating'
  if (!runs || !input.k3s_restart) return { action: 'start', settings }
  const reason = settings.length > 0 ? null : 'its files differ from those at its last start'
  return { action: 'restart', settings, note: input.k3s_planned && !actual.managed ? 'adoption' : reason }
})
