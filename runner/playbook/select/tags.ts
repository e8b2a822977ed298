import { type Diagnostic, didYouMean, InputError } from '../../errors.js'
import { dialectOf } from '../dialect.js'
import {
  allNodes,
  type Include,
  type Included,
  includesIn,
  type Plan,
  type PlanNode,
  type Play,
  taskOfHandler,
} from '../plays.js'

/** The values of `--tags` and `--skip-tags`. As in Ansible, an empty `only` means `all`. */
export interface TagChoice {
  readonly only: readonly string[]
  readonly skip: readonly string[]
}

type Warn = (warnings: readonly Diagnostic[]) => void

/** Tags with a special meaning on the command line. */
const specialTags: ReadonlySet<string> = new Set(['all', 'always', 'never', 'tagged', 'untagged'])

const untagged = ['untagged']
const everything = ['all']

/** Whether a task with these own and inherited tags runs. Mirrors Ansible's `Taggable.evaluate_tags`. */
function isSelected(taskTags: readonly string[], { only, skip }: TagChoice): boolean {
  const isTagged = taskTags.length > 0
  const tags = isTagged ? taskTags : untagged
  const hasAnyTag = (wanted: readonly string[]): boolean => wanted.some((tag) => tags.includes(tag))
  const wanted = only.length > 0 ? only : everything
  const chosen =
    tags.includes('always') ||
    (wanted.includes('all') && !tags.includes('never')) ||
    hasAnyTag(wanted) ||
    (wanted.includes('tagged') && isTagged && !tags.includes('never'))
  if (!chosen) return false
  if (skip.includes('all')) return tags.includes('always') && !skip.includes('always')
  return !hasAnyTag(skip) && !(skip.includes('tagged') && isTagged)
}

/**
 * Removes the deselected tasks from the plan. Tags do not affect handlers, which run whenever they are notified.
 * @throws InputError for a tag that no play and no task has
 */
export function selectTags(plan: Plan, choice: TagChoice, warn?: Warn): Plan {
  checkTags(plan, choice, warn)
  return { ...plan, plays: plan.plays.map((play) => selectPlay(play, choice)) }
}

/** Filters a play. Fact gathering is kept, unless the play itself has tags and is deselected. */
function selectPlay(play: Play, choice: TagChoice): Play {
  const { tags } = play.keywords
  const isPlaySelected = isSelected(tags.length > 0 ? tags : ['always'], choice)
  return {
    ...play,
    gatherFacts: isPlaySelected ? play.gatherFacts : false,
    nodes: selectNodes(play.nodes, choice),
  }
}

/** Filters nodes by their tags, and drops blocks that become empty. */
function selectNodes(nodes: readonly PlanNode[], choice: TagChoice): PlanNode[] {
  return nodes.flatMap((node) => selectNode(node, choice) ?? [])
}

function selectNode(node: PlanNode, choice: TagChoice): PlanNode | undefined {
  const inner = (children: readonly PlanNode[]) => selectNodes(children, choice)
  if (node.kind === 'meta' && node.implicit) return node
  if (node.kind === 'block') {
    const filtered = {
      ...node,
      block: inner(node.block),
      rescue: inner(node.rescue),
      always: inner(node.always),
    }
    return filtered.block.length + filtered.rescue.length + filtered.always.length > 0 ? filtered : undefined
  }
  if (node.kind === 'include')
    return isSelected(node.task.keywords.tags, choice)
      ? {
          ...node,
          children: inner(node.children),
          ...(node.load && { load: selectLoaded(node.load, choice) }),
        }
      : undefined
  return isSelected(node.kind === 'task' ? node.keywords.tags : node.tags, choice) ? node : undefined
}

function selectLoaded(load: NonNullable<Include['load']>, choice: TagChoice): NonNullable<Include['load']> {
  const known = new Map<Included, Included>()
  return {
    ...load,
    read: (names) => {
      const included = load.read(names)
      return known.getOrInsertComputed(included, () => ({
        ...included,
        children: selectNodes(included.children, choice),
      }))
    },
  }
}

/** Returns all tags of these nodes, including those that they inherit from plays and blocks. */
export function tagsOf(nodes: readonly PlanNode[]): Set<string> {
  return new Set(allNodes(nodes).flatMap(nodeTags))
}

function nodeTags(node: PlanNode): readonly string[] {
  if (node.kind === 'block') return []
  return node.kind === 'meta' ? node.tags : taskOfHandler(node).keywords.tags
}

/** Tags that Molecule passes to `--skip-tags` automatically. */
const moleculeTags = ['molecule-notest', 'molecule-idempotence-notest', 'notest']

/** Rejects unknown tags. In Ansible playbooks they are only warnings, unless no tag in `--tags` can select a task. */
function checkTags(plan: Plan, choice: TagChoice, warn?: Warn): void {
  if (choice.only.length + choice.skip.length === 0) return
  const known = new Set(plan.plays.flatMap((play) => [...play.keywords.tags, ...tagsOf(play.nodes)]))
  const isKnown = (tag: string): boolean =>
    known.has(tag) || specialTags.has(tag) || moleculeTags.includes(tag)
  const unknown = (option: string, tags: readonly string[]): Diagnostic[] =>
    tags
      .filter((tag) => !isKnown(tag))
      .map((tag) => {
        const guess = didYouMean(tag, [...known, ...specialTags])
        const hint = guess ? `did you mean '${guess}'?` : '--list-tags lists the tags'
        return { code: 'option', message: `${option}: nothing in the playbooks has the tag '${tag}'`, hint }
      })
  const problems = [...unknown('--tags', choice.only), ...unknown('--skip-tags', choice.skip)]
  const hasDynamicIncludes = plan.plays.some(({ nodes }) => includesIn(nodes).some(({ load }) => load))
  const maySelect = hasDynamicIncludes || choice.only.length === 0 || choice.only.some(isKnown)
  if (
    problems.length > 0 &&
    !(maySelect && plan.plays.every(({ span }) => dialectOf(span).warnsOfUnknownNames))
  )
    throw new InputError(problems)
  warn?.(problems.map((problem) => ({ ...problem, severity: 'warning' })))
}
