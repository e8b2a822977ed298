import type { Reason } from 'tsplay/kit'
import type { Release } from '../../cluster/releases.js'
import type { NodeRelease } from '../../cluster/version-skew.js'
import { type EncryptionState, switchProblem } from '../credentials/secrets-encryption.js'
import { changesEtcd, etcdProblem } from './etcd.js'
import { encryptsSecrets, type SettingsCheck, settingsProblems } from './matching-settings.js'
import { notesOn, type Upgrade } from './notes.js'
import { type Place, placeProblems } from './place.js'

export interface NodeChange extends Omit<Upgrade, 'to'> {
  readonly name: string
  readonly server: boolean
  /** Whether the node is an etcd member. */
  readonly etcd: boolean
  /** The target release, or null if the release does not change. */
  readonly to: Release | null
}

export interface ChangeRequest {
  readonly node: NodeChange
  readonly place?: Omit<Place, 'name' | 'server'> | undefined
  /** All servers, with their releases after the change. */
  readonly servers: readonly NodeRelease[]
  /** Only for servers: the configs of this server and of the others. */
  readonly settings?: Omit<SettingsCheck, 'name'> | undefined
  /** The encryption state of the running server. */
  readonly encryption: EncryptionState
}

/** Returns the problems that block changing a node, and warnings about the new release. */
export function checkChange({ node, place, servers, settings, encryption }: ChangeRequest): {
  problems: Reason[]
  warnings: string[]
} {
  const { name, server, from, to } = node
  const problems = [
    ...(place === undefined ? [] : placeProblems({ name, server, ...place })),
    ...(settings === undefined ? [] : settingsProblems({ name, ...settings })),
  ]
  if (settings?.running !== undefined) {
    const { running, wanted } = settings
    const problem = switchProblem({
      running: encryptsSecrets(running.config),
      wanted: encryptsSecrets(wanted),
      state: encryption,
      release: from,
    })
    if (problem !== undefined) problems.push(problem)
  }
  if (to === null) return { problems, warnings: [] }
  const notes = notesOn({ ...node, to })
  return {
    problems: [
      ...problems,
      ...(from === null && place?.running
        ? [`k3s runs on ${name}, but its version cannot be read: check k3s --version there`]
        : []),
      ...etcdProblems(node, servers),
      ...notes.problems.map((problem) => `${name}: ${problem}`),
    ],
    warnings: notes.warnings,
  }
}

/** Checks the etcd upgrade path. Skipped once any server runs the new etcd, because the rest must then be upgraded too. */
function etcdProblems({ etcd, from, to }: NodeChange, servers: readonly NodeRelease[]): string[] {
  if (!etcd || from === null || to === null) return []
  const hasStarted = servers.some((server) => server.from !== null && !changesEtcd(server.from, to))
  return hasStarted ? [] : [etcdProblem(from, to)].filter((problem) => problem !== undefined)
}
