import { resolve } from 'node:path'
import { usage } from '../../errors.js'
import { leasedSpec } from './deadline.js'
import { type Kubectl, KubectlError, pinnedKubectl } from './kubectl.js'
import { type JobSettings, jobManifest, mainContainer, secretManifest } from './manifests.js'

/** Returns the Job with `--job-patch` applied. kubectl merges the patch locally, without a cluster. @throws InputError */
export async function patchedJob(
  kubectl: Kubectl,
  settings: JobSettings,
  patch: string | undefined,
): Promise<Job> {
  const job = jobManifest(settings)
  if (patch === undefined) return job
  const args = ['patch', '--local', '--filename=-', `--patch-file=${patch}`, '--output=json']
  const patched = JSON.parse(
    await withInputError('--job-patch', kubectl.run(args, JSON.stringify(job))),
  ) as Job
  const protectedFields = ({ metadata, spec }: Job) => ({
    name: metadata.name,
    namespace: metadata.namespace,
    completionMode: spec.completionMode,
    completions: spec.completions,
    backoffLimitPerIndex: spec.backoffLimitPerIndex,
    restartPolicy: spec.template.spec.restartPolicy,
  })
  const original: Record<string, unknown> = protectedFields(job)
  const changed = Object.entries(protectedFields(patched)).find(([name, value]) => value !== original[name])
  if (changed) throw usage(`--job-patch cannot change ${changed[0]}`)
  return patched
}

type Job = ReturnType<typeof jobManifest> & { readonly spec: { readonly activeDeadlineSeconds?: number } }

/** The directories that `--job-patch` mounts. */
export function patchMounts(job: Job, settings: JobSettings): string[] {
  const pathsOf = ({ spec }: Job) =>
    spec.template.spec.containers
      .filter(({ name }) => name === mainContainer)
      .flatMap(({ volumeMounts }) => volumeMounts.map(({ mountPath }) => resolve(mountPath)))
  const defaultMounts = pathsOf(jobManifest(settings))
  return pathsOf(job).filter((path) => !defaultMounts.includes(path))
}

/** The permissions needed to follow and stop the pods. They are checked first, since a Job could start without them. */
const requiredPermissions = [
  ['list', 'pods'],
  ['get', 'pods'],
  ['get', 'pods', '--subresource=log'],
  ['delete', 'pods'],
  ['patch', 'jobs.batch'],
  ['delete', 'jobs.batch'],
  ['delete', 'secrets'],
]

/** Returns the kubectl to use for the whole run. @throws InputError if its user lacks a required permission */
export async function openCluster(
  context: string | undefined,
  namespace: string | undefined,
): Promise<Kubectl> {
  const kubectl = await withInputError('the cluster cannot be used', pinnedKubectl(context, namespace))
  const checks = requiredPermissions.map(async (words) => {
    let output = ''
    const onLine = (line: string) => (output += line)
    await kubectl.follow(['auth', 'can-i', ...words], onLine, AbortSignal.timeout(30_000)).catch((error) => {
      if (!output.startsWith('no')) throw error
    })
    return output.startsWith('no') ? [words.join(' ')] : []
  })
  const missing = (await withInputError('the cluster cannot be used', Promise.all(checks))).flat()
  if (missing.length > 0)
    throw usage(
      `the user of kubectl may not ${missing.join(', ')}`,
      'choose another --namespace or --kube-context',
    )
  return kubectl
}

/** Creates the Job, then the Secret, so that the Secret always has an owner. The pods wait for it. @throws InputError */
export async function startJob(
  kubectl: Kubectl,
  settings: JobSettings,
  job: Job,
  bundle: Buffer,
): Promise<void> {
  const create = (what: string, manifest: object, output: string) =>
    withInputError(
      `the ${what} cannot be created`,
      kubectl.run(['create', '--filename=-', `--output=${output}`], JSON.stringify(manifest)),
    )
  const created = JSON.parse(
    await create('Job', { ...job, spec: { ...job.spec, ...leasedSpec(job.spec) } }, 'json'),
  ) as Job & {
    metadata: { uid: string }
  }
  if (created.spec.backoffLimitPerIndex === undefined)
    throw usage('this cluster would repeat lost pods', 'use Kubernetes 1.29 or newer')
  await create('Secret', secretManifest(settings, bundle, created.metadata.uid), 'name')
}

/** Deletes the Job without waiting. Its pods receive SIGTERM, and no new pods start. */
export const stopJob = (kubectl: Kubectl, name: string): Promise<string> =>
  kubectl.run(['delete', `job/${name}`, '--cascade=foreground', '--wait=false', '--ignore-not-found'])

/** Deletes the Job, its pods and the Secret, and waits until they are gone. @throws KubectlError */
export const removeJob = (kubectl: Kubectl, name: string): Promise<string> =>
  kubectl.run([
    'delete',
    `secret/${name}`,
    `job/${name}`,
    '--cascade=foreground',
    '--timeout=60s',
    '--ignore-not-found',
  ])

async function withInputError<T>(what: string, work: Promise<T>): Promise<T> {
  return work.catch((error: unknown) => {
    throw error instanceof KubectlError ? usage(`${what}: ${error.message}`) : error
  })
}
