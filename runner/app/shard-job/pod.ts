import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inventoryDigest } from '../../engine/resume/fingerprint.js'
import { InputError, usage } from '../../errors.js'
import type { Reporter, RunEvent } from '../../events.js'
import { exitCodes } from '../../exit-codes.js'
import { withheldName } from '../../expression/environment.js'
import type { Plan } from '../../playbook/plays.js'
import type { AppOptions } from '../options/options.js'
import { type ProcessContext, runApp } from '../run.js'
import { openBundle, type ProjectFile, writeFiles } from './bundle.js'
import { openPodDisk } from './pod-disk.js'
import { buildName, type PodRequest, receivedOptions } from './request.js'
import { sealPacket } from './wire.js'

type Interrupts = Pick<ProcessContext, 'interrupt' | 'stop' | 'abort'>

const pidFile = '/tmp/tsplay.pid'

/**
 * Implements `tsplay --pod`. `unpack BUNDLE` and `run BUNDLE` are a pod's two containers; `interrupt` sends the second Ctrl-C.
 * @throws InputError
 */
export async function runPod([step, path]: readonly string[], interrupts: Interrupts): Promise<number> {
  if (step === 'interrupt') {
    process.kill(Number(readFileSync(pidFile, 'utf8')), 'SIGINT')
    return exitCodes.ok
  }
  if (path === undefined) throw usage('--pod is for the pods of --on kubernetes')
  const bundle = openBundle(readFileSync(path))
  const request = bundle.request as PodRequest
  if (step === 'run') return runShard(request, bundle.files, interrupts)
  if (request.build !== buildName())
    throw usage(
      `the image has tsplay ${buildName()}, but the controller has ${request.build}`,
      'build the image from the tsplay that you run',
    )
  process.umask(0)
  writeFiles(bundle.files)
  return exitCodes.ok
}

async function runShard(
  request: PodRequest,
  sent: readonly ProjectFile[],
  interrupts: Interrupts,
): Promise<number> {
  const { cwd, key, answers } = request
  writeFileSync(pidFile, String(process.pid))
  process.chdir(cwd)
  Object.assign(process.env, {
    HOME: request.home,
    USER: request.login,
    [withheldName]: request.withheld.join('='),
  })
  const options = {
    ...receivedOptions(request.options),
    ...passwordFiles(request),
    shard: { index: Number(process.env.JOB_COMPLETION_INDEX) + 1, count: request.shards },
  }
  const reporter = key === undefined ? undefined : createLogReporter(key)
  const { files, loaded } = openPodDisk(request, sent)
  try {
    return await runApp(options, {
      stdout: process.stdout,
      stderr: process.stderr,
      // The controller has already shown the warnings.
      warn: () => undefined,
      colour: false,
      cwd,
      files,
      reporter,
      ask: async (question) => {
        if (!Object.hasOwn(answers, question)) throw new Error('a pod cannot ask')
        const left = answers[question]!
        return left.length > 1 ? left.shift()! : left[0]!
      },
      pod: {
        checkPlan(plan) {
          checkInventory(plan, request)
          loaded()
        },
      },
      ...interrupts,
    })
  } catch (error) {
    if (!reporter) throw error
    const isInputError = error instanceof InputError
    const text = isInputError
      ? error.message
      : `this is a bug in tsplay, please report it:\n${(error as Error).stack}`
    reporter.handle({ type: 'message', level: 'error', text: `in a pod: ${text}` })
    await reporter.close?.()
    return isInputError ? error.exitCode : exitCodes.bug
  }
}

function checkInventory({ inventory }: Plan, request: PodRequest): void {
  if (inventoryDigest(inventory) === request.inventory) return
  throw usage(
    'the inventory is not that of the controller: a vars plugin gives a part of it',
    'save it as one file: tsplay inventory -i INVENTORY --list --yaml >hosts.yaml',
  )
}

/** Writes the passwords to the pod's in-memory /tmp, and returns the options that point to these files. */
function passwordFiles({ passwords }: PodRequest): Partial<AppOptions> {
  const dir = mkdtempSync(join(tmpdir(), 'passwords-'))
  const write = (name: string, password: string): string => {
    writeFileSync(join(dir, name), password, { mode: 0o600 })
    return join(dir, name)
  }
  const { connection, become, vault } = passwords
  return {
    connectionPasswordFile: connection ? write('connection', connection) : undefined,
    becomePasswordFile: become ? write('become', become) : undefined,
    vault: {
      'vault-id': vault.map(({ id = '', password }, at) => `${id}@${write(`vault-${at}`, password)}`),
    },
  }
}

/** Events are batched for this long. Batches compress better, which matters because the kubelet rotates large logs. */
const flushIntervalMs = 100

function createLogReporter(key: string): Reporter {
  const events: RunEvent[] = []
  let number = 0
  const flush = (): void => {
    if (events.length > 0)
      process.stdout.write(`${sealPacket({ number: number++, events: events.splice(0) }, key)}\n`)
  }
  return {
    handle(event) {
      if (events.push(event) === 1) setTimeout(flush, flushIntervalMs)
    },
    close: flush,
  }
}
