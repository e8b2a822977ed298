import { randomBytes } from 'node:crypto'
import { homedir } from 'node:os'
import { relative, resolve } from 'node:path'
import type { Run } from '../../engine/context.js'
import { inventoryDigest } from '../../engine/resume/fingerprint.js'
import { beforeRun } from '../../engine/run.js'
import { Interrupted } from '../../errors.js'
import { type ExitCode, exitCodeOf, exitCodes } from '../../exit-codes.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import type { Keyring } from '../../secrets/vault/keyring.js'
import { diskFiles } from '../../syntax/files.js'
import { stringifyYaml } from '../../syntax/yaml.js'
import { loginName } from '../../transport/login.js'
import type { AppOptions } from '../options/options.js'
import type { ProcessContext } from '../process-context.js'
import { isBelow, packBundle } from './bundle.js'
import { unsentNames } from './coverage.js'
import { keepExtending } from './deadline.js'
import { followJob } from './follow.js'
import { openCluster, patchedJob, patchMounts, removeJob, startJob } from './job.js'
import { createKubectl } from './kubectl.js'
import { checkLogins } from './logins.js'
import { type JobSettings, mountPoints, secretManifest } from './manifests.js'
import { RunMerger } from './merge.js'
import { collectProject, describeProject, explicitPaths } from './project.js'
import { buildName, type PodRequest, sentOptions } from './request.js'
import { createKey } from './wire.js'

/** The data that is sent to the pods in addition to the run. */
export interface JobSources {
  /** The original options. The pods parse the `-e` variables themselves. */
  readonly options: AppOptions
  readonly keyring: Keyring
  /** The contents of the files that were read for the plan, by path. */
  readonly read: ReadonlyMap<string, string>
  readonly inventories: PodRequest['inventories']
}

/** Runs the shards as one Indexed Job, and reports them as one run. @throws InputError before any pod starts */
export async function runOnKubernetes(
  run: Run,
  sources: JobSources,
  context: ProcessContext,
): Promise<ExitCode> {
  const started = performance.now()
  const { options } = sources
  const key = createKey()
  const { hosts, settings, listing, bundleFor } = await pack(
    run,
    sources,
    context.cwd,
    options.printManifests ? undefined : key,
  )
  const job = await patchedJob(
    createKubectl(options.kubeContext, options.namespace),
    settings,
    options.jobPatch && resolve(context.cwd, options.jobPatch),
  )
  const bundle = bundleFor(patchMounts(job, settings))
  context.stderr.write(`info: ${listing}\n`)
  if (options.printManifests) return print(secretManifest(settings, bundle), job, context)
  const kubectl = await openCluster(options.kubeContext, options.namespace)
  if (run.stop.aborted) throw new Interrupted()
  const { check, diff } = run.options
  const { name, shards } = settings
  const merger = new RunMerger(hosts, shards, run.stop, run.emit)
  const stopExtending = keepExtending(kubectl, name, job.spec, (text) => merger.warn(text))
  try {
    await startJob(kubectl, settings, job, bundle)
    run.emit({ type: 'run_started', check, diff, playbooks: run.plan.playbooks })
    run.emit({
      type: 'message',
      level: 'info',
      text: `the Job ${name} runs ${shards} ${shards === 1 ? 'shard' : 'shards'}`,
    })
    await followJob(
      { kubectl, job: name, key, listener: merger, stop: run.stop, abort: run.abort },
      merger.shards,
    )
    const { stats, complete } = merger.finish()
    const exitCode = run.stop.aborted ? exitCodes.interrupted : exitCodeOf(Object.values(stats), run.options)
    const durationMs = performance.now() - started
    run.emit({
      type: 'run_finished',
      stats,
      exitCode,
      complete: complete && !run.stop.aborted,
      durationMs,
      check,
    })
    return exitCode
  } finally {
    stopExtending()
    await removeJob(kubectl, name).catch(({ message }: Error) =>
      context.stderr.write(
        `warning: the Job and the Secret ${name} may be left in the cluster: ${message}\n`,
      ),
    )
  }
}

/** Shows all prompts, and packs the run for the pods. */
async function pack(
  run: Run,
  { options, keyring, read, inventories }: JobSources,
  cwd: string,
  key: string | undefined,
) {
  const answers: Record<string, string[]> = {}
  const ask: Run['ask'] = async (question, askOptions) => {
    const answer = await run.ask(question, askOptions)
    answers[question] = [...(answers[question] ?? []), answer]
    return answer
  }
  const asShard = { ...run.options, shard: { index: 1, count: options.shards! } }
  const hosts = (await beforeRun({ ...run, ask, canAsk: false, options: asShard })).hosts.map(
    (names) => names!,
  )
  const login = await checkLogins({ ...run, ask }, hosts, explicitPaths(options, cwd))
  const resolved = Object.keys(inventories)
  const project = collectProject({ plan: run.plan, options, cwd, read, resolved, login })
  const { files } = project
  const { password, becomePassword } = run.options.connection
  const request: Omit<PodRequest, 'coverage'> = {
    build: buildName(),
    inventory: inventoryDigest(run.plan.inventory),
    inventories,
    shards: options.shards!,
    cwd,
    home: homedir(),
    login: loginName(),
    withheld: Object.keys(process.env),
    options: sentOptions({ ...options, playbooks: options.playbooks.map((path) => nameInImage(path, cwd)) }),
    passwords: {
      connection: password?.reveal(),
      become: becomePassword?.reveal(),
      vault: keyring.keys.map(({ id, password: each }) => ({ id, password: each.reveal() })),
    },
    answers,
    key,
  }
  const settings: JobSettings = {
    name: `tsplay-${randomBytes(5).toString('hex')}`,
    namespace: options.namespace,
    image: options.image!,
    shards: request.shards,
    mounts: mountPoints(files),
  }
  const bundleFor = (mounted: readonly string[]): Buffer =>
    packBundle(
      { ...request, coverage: { unsent: unsentNames(files), named: explicitPaths(options, cwd), mounted } },
      files,
    )
  return { hosts, settings, listing: describeProject(project, resolved, cwd), bundleFor }
}

/** Refers to a shipped playbook by name, because the image has it in a different directory. */
function nameInImage(playbook: string, cwd: string): string {
  const [shipped, path] = [shippedFolder('playbooks', diskFiles()), resolve(cwd, playbook)]
  return isBelow(path, shipped) ? relative(shipped, path) : playbook
}

function print(
  secret: ReturnType<typeof secretManifest>,
  job: object,
  { stdout, stderr }: ProcessContext,
): ExitCode {
  const shown = stdout.isTTY ? { ...secret, data: { bundle: '***' } } : secret
  stdout.write([shown, job].map(stringifyYaml).join('---\n'))
  stderr.write(
    stdout.isTTY
      ? 'warning: a terminal does not show the data of the Secret: redirect the output to get it\n'
      : 'warning: the Secret holds the keys and passwords of this run\n',
  )
  return exitCodes.ok
}
