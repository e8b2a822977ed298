import assert from 'node:assert/strict'
import { appendFileSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Step } from '../../../../roles/lib/status/diagnosis/types.js'
import type { ClusterStatus } from '../../../../roles/lib/status/status.js'
import { sleep } from '../../../lab/run.js'
import { follow } from '../advice.js'
import { boot, freeDisk, swapBack } from './faults.js'
import { followToken, writeInventory } from './inventory.js'
import type { Model, World } from './model.js'
import { checkAddresses } from './observe.js'
import { operate, operations } from './operations.js'
import { describe, tsplay } from './tsplay.js'

/** How often a piece of advice is followed, and how long the cluster may then take. */
const [maxAttempts, patienceMs] = [2, 180_000]

async function readStatus(world: World): Promise<ClusterStatus> {
  const file = join(world.cluster.dir, 'status.json')
  rmSync(file, { force: true })
  const words = ['status.yaml', '-e', `status_file=${file}`]
  const outcome = await tsplay(world, words)
  assert.ok(outcome.code === 0 || outcome.code === 4, describe(words, outcome))
  return JSON.parse(readFileSync(file, 'utf8'))
}

function byHand(model: Model, world: World, text: string): Promise<unknown> {
  if (text.startsWith('Run the same restore command')) return operate(model, world, 'restore')
  if (text.startsWith('Boot ')) return boot(model, world)
  if (text.startsWith('Delete files')) return freeDisk(model, world)
  if (text.startsWith('Give the host')) return swapBack(model, world)
  // The inventory has followed the swap.
  if (text.startsWith('Set the new address')) return Promise.resolve()
  if (text.startsWith('Wait up to a minute')) return sleep(15_000)
  if (text.startsWith('Wait up to')) return sleep(60_000)
  return assert.fail(`the advice does not fit any fault: ${text}`)
}

/** Follows the steps of a diagnosis. Returns the error of a command that fails. */
async function followSteps(model: Model, world: World, steps: readonly Step[]): Promise<string> {
  for (const step of steps) {
    if (step.command === null) await byHand(model, world, step.text)
    else {
      const [result] = await Promise.allSettled([follow(world.cluster, [step])])
      if (result.status === 'rejected') return String(result.reason)
    }
  }
  return ''
}

/** Repeats the unfinished operations, as their failures and the manual advise. */
async function repeat(model: Model, world: World): Promise<string> {
  const errors: string[] = []
  for (const name of model.unfinished ?? []) {
    const isPossible = name !== 'stop' && (operations[name]!.isAllowed?.(model) ?? true)
    if (isPossible) errors.push((await operate(model, world, name)).errors)
  }
  return errors.join('\n')
}

/**
 * Corrects the inventory, and follows the first diagnosis of status.yaml until there is no problem. For a problem without
 * a diagnosis, it boots the unreachable hosts, or else repeats the unfinished operations and applies the inventory.
 */
export async function repair(model: Model, world: World): Promise<void> {
  const attempts: string[] = []
  const story: string[] = []
  const note = (text: string) => {
    story.push(text)
    appendFileSync(join(world.cluster.dir, 'playbooks.log'), `# ${text}\n`)
  }
  model.wanted.mistake = undefined
  writeInventory(world, model)
  // Without any host, there is no status.
  if (model.down.length > model.servers.length) await boot(model, world)
  for (let end = Date.now() + patienceMs; ;) {
    followToken(world)
    const { problems, diagnoses, hosts } = await readStatus(world)
    if (problems.length === 0 && !model.unfinished) break
    const [first] = diagnoses
    const subject = first?.summary ?? (problems.join('; ') || 'no problems')
    const attempt = first?.summary ?? 'no diagnosis'
    if (attempts.filter((each) => each === attempt).length >= maxAttempts) {
      if (problems.length === 0) break
      assert.ok(
        Date.now() < end,
        `the advice does not lead to health:\n${story.join('\n')}\n${problems.join('\n')}`,
      )
      await sleep(3000)
      continue
    }
    note(subject)
    model.applied = undefined
    if (hosts.some(({ reachable }) => !reachable) && model.down.length > 0 && first?.cause !== 'quorum')
      await boot(model, world)
    else {
      attempts.push(attempt)
      const error = first ? await followSteps(model, world, first.steps) : await repeat(model, world)
      if (error) note(error)
      // The failure of an advised command may name the operation to finish first.
      if (first && model.unfinished?.some((name) => error.includes(`${name}.yaml`)))
        note(await repeat(model, world))
      if (!first && problems.length > 0) note((await operate(model, world, 'apply')).errors)
    }
    end = Date.now() + patienceMs
  }
  assert.deepEqual([model.down, model.full], [[], undefined], 'a fault was missed')
  if (model.swapped) await checkAddresses(model, world)
  Object.assign(model, { isHurt: false, mayBeDown: false, unfinished: undefined })
}
