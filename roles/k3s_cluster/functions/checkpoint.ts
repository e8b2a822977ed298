import { pure } from 'tsplay'
import { sha256 } from 'tsplay/kit'
import { type Checkpoint, runtimeFiles } from 'tsplay/roles/lib/node/checkpoint.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'

interface Layout {
  readonly config: string
  readonly data: string
  readonly units: string
  readonly unit: string
}

/** The files that tsplay writes, and that k3s reads at its start. */
const pathsOf = ({ config, data, units, unit }: Layout): string[] => [
  ...[
    'config.yaml',
    'psa.yaml',
    'files',
    '.tsplay-files',
    'registries.yaml',
    'registries.d',
    `${unit}.env`,
  ].map((name) => `${config}/${name}`),
  ...['00-tsplay-registration', '05-tsplay-runtime', 'zz-tsplay-upgrade'].map(
    (name) => `${config}/config.yaml.d/${name}.yaml`,
  ),
  ...['config-v3', 'config'].map((name) => `${data}/agent/etc/containerd/${name}.toml.tmpl`),
  ...[`${units}/${unit}.service`, `${units}/${unit}.service.env`, `/etc/init.d/${unit}`],
  ...Object.values(runtimeFiles('k3s')),
]

/** A release has its own rollback, and a change of the cgroup driver has replaced the pods. */
const isReversible = ({ action, warning, release, stops }: Change): boolean =>
  !['create', 'join'].includes(action) &&
  warning === undefined &&
  stops !== 'pods' &&
  release?.from === release?.to

/**
 * Returns the checkpoint of a node. Without a change, that is the one before the host roles write its registries.
 * @param loaded the lines of .tsplay-loaded
 */
export const k3sCheckpoint = pure(
  (
    layout: Layout,
    actual: Installation,
    [digest, stage]: readonly (string | null)[],
    change?: Change,
  ): Checkpoint => {
    const isForeign = !actual.managed && actual.service === 'active'
    // The unit of another installer is deleted.
    const canReturn = actual.unit === layout.unit && (change === undefined || isReversible(change))
    const mark = stage === 'ready' ? digest! : isForeign ? 'adoption' : null
    return { part: 'node', paths: canReturn ? pathsOf(layout) : [], mark }
  },
)

/** Whether the files differ from the output of sha256sum. */
export const k3sFilesDiffer = pure(
  (files: readonly { dest: string; content: string }[], sums: readonly string[]) =>
    files.some(({ dest, content }) => !sums.includes(`${sha256(content)}  ${dest}`)),
)
