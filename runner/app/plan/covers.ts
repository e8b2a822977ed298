import type { Outline } from '../../modules/control/outline.js'
import { oneLine } from '../../report/format.js'
import type { Finding } from './findings.js'

export type Cover = Outline['covers'][number]

function matcherOf({
  pattern,
  role,
  module,
  topic,
  hosts,
  counted_as: name,
}: Cover): (finding: Finding) => boolean {
  const expression = pattern === undefined ? undefined : new RegExp(pattern)
  const covered = hosts && new Set(hosts)
  return ({ task, change, ...finding }) => {
    if (covered?.has(finding.host) === false || (name !== undefined && !change)) return false
    // No shipped outline has a pattern, so only the user's own outline can hide the user's task.
    if (!task.shipped && (!expression || name !== undefined)) return false
    return (
      (role ?? task.role) === task.role &&
      (module ?? task.module) === task.module &&
      (topic ?? finding.topic) === finding.topic &&
      (expression?.test(`${task.role ?? ''} ${task.module}: ${change ? oneLine(finding.text) : task.name}`) ??
        true)
    )
  }
}

/** Returns the function that finds the cover of a finding. The first match decides. */
export function coverFinder(covers: readonly Cover[]): (finding: Finding) => Cover | undefined {
  const matchers = covers.map(matcherOf)
  return (finding) => {
    const cover = covers[matchers.findIndex((matches) => matches(finding))]
    return cover?.listed ? undefined : cover
  }
}
