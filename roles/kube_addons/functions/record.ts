import { posix } from 'node:path'
import { pure } from 'tsplay'
import { manifestKey } from 'tsplay/roles/lib/objects/handover/initial.js'
import { originOf } from 'tsplay/roles/lib/objects/input/origin.js'
import { readRecord } from 'tsplay/roles/lib/objects/state/record.js'

/** k3s overwrites these files at each start, so their objects are its own. */
const packaged = /^(ccm|coredns|gateway-api-crd|local-storage|rolebindings|runtimes|traefik)\.yaml$/

/** Returns the names of those files of extra_manifests that the record tracks. */
export const kubeFileNames = pure((paths: readonly string[] = []) =>
  [...new Set(paths.map((path) => posix.basename(path)))].filter((name) => !packaged.test(name)),
)

/** Whether k3s reads objects from a file, and the record tracks them. */
export const kubeIsManifest = pure((path: string) =>
  kubeFileNames([path]).some((name) => /^[^.].*\.(ya?ml|json)$/i.test(name)),
)

/** Returns the recorded manifests that are no longer requested. */
export const kubeDroppedFiles = pure((record: string | null, requested: readonly string[]) =>
  readRecord(record ?? '').files.filter((name) => !requested.includes(name) && kubeIsManifest(name)),
)

export const kubeRecordedCommit = pure((record: string | null) => readRecord(record ?? '').commit ?? '')

/** Whether `state: initial` has installed the manifest at a URL, which the run then does not need. */
export const kubeIsInitialized = pure(
  (
    { url = '', namespace = 'default', state }: { url?: string; namespace?: string; state?: string },
    record?: string | null,
  ) =>
    state === 'initial' &&
    (readRecord(record ?? '').initialized ?? []).includes(manifestKey({ origin: originOf(url), namespace })),
)

/** Returns each pair of a server and a file, for a loop. */
export const kubeServerFiles = pure((hosts: readonly string[], names: readonly string[]) =>
  hosts.flatMap((host) => names.map((name) => ({ host, name }))),
)

/** Returns the manifests that loops of kube_manifest_file have read. */
export const kubeFileContents = pure(
  (...loops: ({ results?: readonly { manifest?: object }[] } | undefined)[]) =>
    loops.flatMap((loop) => loop?.results ?? []).flatMap(({ manifest }) => manifest ?? []),
)
