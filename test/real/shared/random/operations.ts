import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { cut } from './faults.js'
import { declareSize, followToken } from './inventory.js'
import { holder, isSettled, type Model, mustAnswer, refusedMistakes, spare, type World } from './model.js'
import { checkAddresses, checkMatch, snapshot } from './observe.js'
import { describe, type Outcome, playbook, tsplay, type Watcher } from './tsplay.js'

interface Operation {
  words(world: World): string[]
  isAllowed?(model: Model): boolean
  /** Whether it must refuse. */
  refuses?(model: Model): boolean
  /** Whether it must succeed. By default, that needs a healthy cluster that matches the inventory. */
  succeeds?(model: Model): boolean
  readonly onlyReads?: true
  /** Whether the cluster matches the inventory after a success. */
  readonly converges?: true
  /** Whether it leaves the holder as it is, if that is down. */
  readonly skips?: true
  /** Updates the model after a success. */
  done?(model: Model): void
}

function latestBackup({ cluster }: World): string {
  const folder = join(cluster.dir, 'backups', String(cluster.vars.cluster_context))
  const names = readdirSync(folder).filter((name) => /^\d.*Z$/.test(name))
  return `backup=${join(folder, names.sort().at(-1)!)}`
}

const isValid = ({ isHurt, wanted }: Model) => !isHurt && wanted.mistake === undefined
const isRefused = ({ wanted }: Model) => refusedMistakes.some((mistake) => mistake === wanted.mistake)
/** kubeadm's health check may get a node that has just lost its power. */
const lacksOnlyHolder = ({ isHolderCut, down, mayBeDown, unfinished, wanted, isKubeadm }: Model) =>
  isHolderCut === true &&
  String(down) === holder &&
  !mayBeDown &&
  !unfinished &&
  !wanted.mistake &&
  !(isKubeadm && wanted.isUpgraded)
const onK3s = ({ isKubeadm }: Model) => !isKubeadm
// A reboot would drop the small file system of the full disk.
const mayReboot = ({ full }: Model) => full === undefined
// The model does not know the record of spare hosts in a backup.
const canRestore = ({ backup, wanted, isScaledDown }: Model) =>
  backup?.isUpgraded === (wanted.isUpgraded ?? false) && !isScaledDown
const hasSpareNode = ({ applied, wanted, isScaledDown }: Model) =>
  !!applied?.hasSpare && !!wanted.hasSpare && !isScaledDown
const resize = (replicas: number): Operation => ({
  words(world) {
    declareSize(world, replicas)
    return world.vars.cluster_pool_sizes
      ? playbook('scale')
      : playbook('scale', 'pool=agent', `replicas=${replicas}`)
  },
  isAllowed: (model) => isSettled(model) && !!model.wanted.hasSpare,
  converges: true,
  done: (model) => Object.assign(model, { isScaledDown: replicas === 1 }),
})
const reset = (host: string, ...variables: string[]) =>
  playbook('reset', `cluster_reset_nodes=${host}`, ...variables)
const partsOfApply = ['apply-skipping', 'cluster', 'upgrade', 'scale']
const always = () => true

export const operations = {
  apply: {
    words: () => ['apply', '--yes', '--prune'],
    converges: true,
    refuses: isRefused,
    succeeds: isValid,
  },
  'apply-skipping': {
    words: () => ['apply', '--yes', '--prune', '--skip-unreachable'],
    isAllowed: ({ down }) => down.length > 0,
    converges: true,
    skips: true,
    refuses: (model) => isRefused(model) || model.down.some((host) => host !== holder),
    succeeds: lacksOnlyHolder,
  },
  plan: {
    words: () => ['apply', '--prune', '--check', '--fail-on-change'],
    converges: true,
    onlyReads: true,
    refuses: isRefused,
  },
  cluster: {
    words: () => playbook('cluster'),
    succeeds: isValid,
    refuses: ({ wanted }) => wanted.mistake === 'typo',
  },
  upgrade: { words: () => playbook('upgrade') },
  scale: { words: () => playbook('scale') },
  status: { words: () => playbook('status', 'strict=true'), onlyReads: true, succeeds: () => false },
  reboot: {
    words: () => playbook('reboot'),
    isAllowed: mayReboot,
    refuses: ({ wanted }) => wanted.mistake === 'mixed-up',
  },
  certificates: { words: () => playbook('certificates', 'rotate=true') },
  token: { words: () => playbook('token'), isAllowed: onK3s },
  encryption: { words: () => playbook('secrets-encryption', 'rotate=true'), isAllowed: onK3s },
  stop: {
    words: () => playbook('stop'),
    isAllowed: onK3s,
    done: (model) => Object.assign(model, { mayBeDown: true, isHurt: true }),
  },
  remove: {
    words: () => playbook('remove-node', `node=${spare}`),
    isAllowed: hasSpareNode,
    done: (model) => Object.assign(model, { applied: undefined }),
  },
  'scale-down': resize(1),
  'scale-up': resize(2),
  reset: {
    words: () => reset(spare),
    isAllowed: hasSpareNode,
    done: (model) => Object.assign(model, { applied: undefined }),
  },
  rejoin: {
    words: () => reset(spare, 'cluster_reset_rejoin=true'),
    isAllowed: (model) => isSettled(model) && !!model.wanted.hasSpare,
    converges: true,
  },
  'rejoin-server': {
    words: ({ servers }) => reset(servers.at(-1)!, 'cluster_reset_rejoin=true'),
    isAllowed: (model) => isSettled(model) && model.swapped === undefined,
    refuses: ({ servers }) => servers.length === 1,
    converges: true,
  },
  'rejoin-holder': { words: () => reset(holder, 'cluster_reset_rejoin=true'), refuses: always },
  backup: {
    words: () => playbook('backup', 'sqlite=stop'),
    // The model must know the release and the Secret in the backup.
    isAllowed: ({ applied, secrets, isScaledDown }) =>
      applied !== undefined && secrets.length === 1 && !isScaledDown,
    done(model) {
      model.backup = { secret: model.secrets[0]!, isUpgraded: model.applied?.isUpgraded ?? false }
    },
  },
  restore: {
    words: (world) => playbook('restore', latestBackup(world), `confirm=${world.vars.cluster_context}`),
    isAllowed: canRestore,
    done: (model) =>
      Object.assign(model, { secrets: [model.backup!.secret], applied: undefined, isHurt: true }),
  },
  'restore-unconfirmed': {
    words: (world) => playbook('restore', latestBackup(world)),
    isAllowed: (model) => canRestore(model) && !model.isHurt,
    refuses: always,
  },
  'remove-holder': { words: () => playbook('remove-node', `node=${holder}`), refuses: always },
  'reset-holder': {
    words: () => [...playbook('reset', 'confirm=tsplay-lab'), '--limit', holder],
    // A reset keeps the volume of the kubeadm cluster, so it needs no API.
    isAllowed: (model) => model.wanted.mistake !== 'mixed-up' && (onK3s(model) || mustAnswer(model)),
    refuses: always,
  },
} satisfies Record<string, Operation> as Record<string, Operation>

/** Interrupts a run, after a number of changes. `cut` takes the power from the host of the last. */
export interface Interruption {
  readonly by: 'kill' | 'cut'
  readonly after: number
}

async function runInterrupted(model: Model, world: World, words: string[], { by, after }: Interruption) {
  let changes = 0
  let powerCut: Promise<void> | undefined
  const watch: Watcher = (host, kill) => {
    if (++changes < after || powerCut) return
    if (by === 'kill') kill()
    else if ([...model.servers, holder].includes(host)) powerCut = cut(model, world, host)
  }
  const outcome = await tsplay(world, words, watch).finally(() => powerCut)
  return { outcome, wasInterrupted: outcome.code === null || powerCut !== undefined }
}

/** Updates the model after a run that has started to change the cluster, and has not succeeded. */
function recordFailure(model: Model, name: string, wasInterrupted: boolean, errors: string): void {
  // A new node has no previous files.
  const isJoin = !model.applied?.hasSpare && errors.includes(`failed ${spare}:`)
  const isRolledBack = !wasInterrupted && !model.isHurt && !isJoin && ['apply', 'cluster'].includes(name)
  if (name === 'restore') model.secrets = [...new Set([...model.secrets, model.backup!.secret])]
  model.mayBeDown ||= wasInterrupted || ['restore', 'stop'].includes(name)
  model.applied = undefined
  if (isRolledBack) return
  model.isHurt = true
  model.unfinished = [name, ...(model.unfinished ?? []).filter((each) => each !== name)]
}

/** Runs an operation, and compares the outcome with the model. */
export async function operate(
  model: Model,
  world: World,
  name: string,
  interruption?: Interruption,
): Promise<Outcome> {
  const { refuses, succeeds = isSettled, onlyReads, converges, skips, done, ...operation } = operations[name]!
  // A run waits for a host without power until the timeout.
  const words = [...operation.words(world), ...(model.down.length > 0 ? ['--timeout=3'] : [])]
  const mustRefuse = refuses?.(model) ?? false
  const mustSucceed = !mustRefuse && succeeds(model)
  // The commands of an interrupted run may still write.
  const before = (!mustSucceed || onlyReads) && !model.unfinished && (await snapshot(model, world))
  const { outcome, wasInterrupted } = interruption
    ? await runInterrupted(model, world, words, interruption)
    : { outcome: await tsplay(world, words), wasInterrupted: false }
  if (['token', 'restore'].includes(name)) followToken(world)
  const { code, hasChanged } = outcome
  const text = describe(words, outcome)
  if (mustSucceed && !wasInterrupted) assert.equal(code, 0, text)
  if (mustRefuse) assert.ok(code !== 0 && !hasChanged, `no refusal: ${text}`)
  if (name === 'status' && (model.down.length > 0 || model.full))
    assert.notEqual(code, 0, 'status.yaml has missed a fault')
  if (name === 'status' && code === 0 && model.swapped) await checkAddresses(model, world)
  if (before && (onlyReads || (code !== 0 && !hasChanged))) {
    const after = await snapshot(model, world)
    const differences = [...before, ...after].filter((line) => before.includes(line) !== after.includes(line))
    assert.deepEqual(differences, [], `changed without a report:\n${differences.join('\n')}\n${text}`)
  }
  if (code !== 0 && hasChanged) recordFailure(model, name, wasInterrupted, outcome.errors)
  model.isHurt ||= wasInterrupted
  if (code !== 0) return outcome
  const finished = name === 'apply' ? [name, ...partsOfApply] : [name]
  model.unfinished = model.unfinished?.filter((each) => !finished.includes(each))
  if (model.unfinished?.length === 0) model.unfinished = undefined
  if (hasChanged && partsOfApply.includes(name)) model.applied = undefined
  done?.(model)
  if (converges && !wasInterrupted) {
    await checkMatch(model, world, skips ? [holder] : [])
    model.applied = skips ? undefined : { ...model.wanted }
  }
  return outcome
}
