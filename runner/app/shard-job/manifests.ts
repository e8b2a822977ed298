import { dirname } from 'node:path'
import { usage } from '../../errors.js'
import { isBelow, type ProjectFile } from './bundle.js'

export interface JobSettings {
  /** The name of the Job and the Secret. */
  readonly name: string
  readonly namespace: string | undefined
  readonly image: string
  readonly shards: number
  /** The directories that get a volume; see `mountPoints`. */
  readonly mounts: readonly string[]
}

/** The label on the Job and its pods. Its value is the Job's name. */
export const runLabel = 'tsplay/run'
export const mainContainer = 'tsplay'

const secretDir = '/run/tsplay'
/** The UID that the Containerfile sets. */
const uid = 65532

function metadataOf({ name, namespace }: JobSettings) {
  const labels = { 'app.kubernetes.io/name': 'tsplay', [runLabel]: name }
  return { name, ...(namespace !== undefined && { namespace }), labels }
}

/** @param jobUid the UID of the owning Job; deleting that Job also deletes the Secret */
export function secretManifest(settings: JobSettings, bundle: Buffer, jobUid?: string) {
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: settings.name, uid: jobUid }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { ...metadataOf(settings), ...(jobUid !== undefined && { ownerReferences: [owner] }) },
    immutable: true,
    data: { bundle: bundle.toString('base64') },
  }
}

export function jobManifest(settings: JobSettings) {
  const { name, shards, mounts } = settings
  const metadata = metadataOf(settings)
  const inMemory = ['tmp', ...mounts.map((_, index) => `project-${index}`)]
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata,
    spec: {
      completionMode: 'Indexed',
      completions: shards,
      parallelism: shards,
      // Never retry a shard, because a second pod would repeat commands.
      backoffLimitPerIndex: 0,
      // This applies only to printed manifests. For a Job that tsplay follows, deadline.ts overrides it.
      ttlSecondsAfterFinished: 600,
      template: {
        metadata: { labels: metadata.labels },
        spec: {
          restartPolicy: 'Never',
          // Give running tasks and `always` sections time to finish.
          terminationGracePeriodSeconds: 300,
          // Avoid running as PID 1, where tsplay would miss a SIGTERM during startup.
          shareProcessNamespace: true,
          automountServiceAccountToken: false,
          enableServiceLinks: false,
          securityContext: {
            runAsNonRoot: true,
            runAsUser: uid,
            runAsGroup: uid,
            fsGroup: uid,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          initContainers: [
            { ...containerOf(settings, 'unpack'), terminationMessagePolicy: 'FallbackToLogsOnError' },
          ],
          containers: [containerOf(settings, 'run')],
          volumes: [
            { name: 'secret', secret: { secretName: name, defaultMode: 0o440 } },
            ...inMemory.map((volume) => ({ name: volume, emptyDir: { medium: 'Memory' } })),
          ],
        },
      },
    },
  }
}

/** Returns a container spec. The project is mounted read-only for `run`, because anything written there would be lost. */
function containerOf({ image, mounts }: JobSettings, step: 'unpack' | 'run') {
  return {
    name: step === 'run' ? mainContainer : step,
    image,
    command: ['tsplay', '--pod', step, `${secretDir}/bundle`],
    env: [{ name: 'HOME', value: '/tmp' }],
    resources: { requests: { cpu: '250m', memory: '256Mi' } },
    securityContext: {
      readOnlyRootFilesystem: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
    volumeMounts: [
      { name: 'secret', mountPath: secretDir, readOnly: true },
      { name: 'tmp', mountPath: '/tmp' },
      ...mounts.map((mountPath, index) => ({
        name: `project-${index}`,
        mountPath,
        readOnly: step === 'run',
      })),
    ],
  }
}

/** Paths that the pod needs, and that no volume may hide. */
const reservedPaths = [
  ...['/bin', '/dev', '/lib', '/lib64', '/proc', '/sys', '/usr/bin', '/usr/lib', '/etc/hosts', secretDir],
  ...['/usr/local/bin', '/usr/local/lib/node_modules/tsplay', `/var${secretDir}`],
]

/** Returns the directories that need a volume so that files keep their controller paths. @throws InputError */
export function mountPoints(files: readonly ProjectFile[]): string[] {
  const dirs = new Map(files.map(({ path, content }) => [content ? dirname(path) : path, path]))
  dirs.delete('/tmp')
  const points = [...new Set([...dirs].map(([dir, path]) => mountPointOf(dir, path)))].sort()
  return points.filter((point) => !points.some((other) => other !== point && isBelow(point, other)))
}

function mountPointOf(dir: string, path: string): string {
  const names = dir.split('/')
  // Mount /root itself, because only root can traverse the image's /root.
  const minDepth = names[1] === 'root' ? 2 : Math.min(3, names.length)
  const point = names
    .map((_, index) => names.slice(0, index + 1).join('/'))
    .slice(minDepth - 1)
    .find(
      (each) =>
        each !== '/' && !reservedPaths.some((needed) => isBelow(needed, each) || isBelow(each, needed)),
    )
  if (point !== undefined) return point
  throw usage(
    `${path} cannot be sent to the pods: the image needs ${dir}`,
    'move it into the directory of the project',
  )
}
