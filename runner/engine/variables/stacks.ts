import type { Compiled } from '../../expression/index.js'
import { isSameList, type Layer } from '../../vars/layers.js'
import { JoinedStack, newStack, type Stack, stackOf } from '../../vars/stack.js'
import type { Batch, Run } from '../context.js'
import type { HostRun } from '../host/host.js'
import { environmentLayer, extraVarsOf, layerOf } from './layers.js'
import type { ScopeParts } from './magic.js'

/** The parts of a task's context that define variables. */
interface StackContext extends Pick<Batch, 'play' | 'playVars'> {
  readonly layers: readonly Layer[]
  readonly includeLayers: readonly Layer[]
  readonly environment: readonly Compiled[]
}

const none: readonly never[] = []
const noValues: Batch['playVars'] = new Map()

/** Builds the stack of all variables except those set by tasks. Host-specific layers are kept apart from shared ones. */
export function stackFor(
  run: Run,
  { play, playVars }: Batch,
  host: HostRun,
  { layers = none, includeLayers = none, environment = play.keywords.environment, isOutsidePlay }: ScopeParts,
  layersOfPlay: () => readonly Layer[],
): Stack {
  const context = {
    play,
    playVars: playVars.size === 0 ? noValues : playVars,
    layers,
    includeLayers,
    environment,
  }
  const inventory = stackOf(run.inventory.current.beside(play.varsDirs).layersFor(host.name))
  const hostStack =
    host.included.size > 0
      ? new JoinedStack(inventory, newStack([{ name: 'include-vars', vars: host.included }]))
      : inventory
  if (isOutsidePlay) return new JoinedStack(newStack([extraVarsOf(run)]), hostStack)
  const isShared =
    host.exposed.size === 0 &&
    context.play.varsFilesOfHosts.length === 0 &&
    context.includeLayers.length === 0
  const taskStack = isShared
    ? sharedStack(run, context)
    : newStack(contextLayers(run, context, [...layersOfPlay(), ...host.exposed]))
  return new JoinedStack(taskStack, hostStack)
}

interface SharedStack {
  readonly environment: readonly Compiled[]
  readonly playVars: Batch['playVars']
  readonly extraVars: ReadonlyMap<string, unknown>
  readonly stack: Stack
}

/** The cache of stacks shared between hosts, keyed by the play's layers and then the task's. */
const sharedStacks = new WeakMap<readonly Layer[], Map<readonly Layer[], SharedStack[]>>()

function sharedStack(run: Run, context: StackContext): Stack {
  const { play, layers, playVars, environment } = context
  const { extraVars } = run.options
  const playStacks = sharedStacks.getOrInsertComputed(play.layers, () => new Map())
  const stacks = playStacks.getOrInsert(layers, [])
  const known = stacks.find(
    (each) =>
      each.playVars === playVars && each.extraVars === extraVars && isSameList(each.environment, environment),
  )
  if (known) return known.stack
  const stack = newStack(contextLayers(run, context, play.layers))
  stacks.push({ environment, playVars, extraVars, stack })
  return stack
}

function contextLayers(run: Run, context: StackContext, playLayers: readonly Layer[]): readonly Layer[] {
  return [
    environmentLayer(context.environment),
    ...playLayers,
    layerOf('vars-prompt', context.playVars),
    ...context.layers,
    ...context.includeLayers,
    extraVarsOf(run),
  ]
}
