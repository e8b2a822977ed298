import { isDeepStrictEqual } from 'node:util'
import type { Effects, Project } from './project.js'

type ExclusionPredicate = (project: Project, ansible: Effects, tsplay: Effects) => boolean

/**
 * Known differences that are allowed in generated projects. Each key is the first cell of a row in docs/ansible-differences.md or docs/contributing/corner-cases.md.
 * The generator avoids the other known differences: it sets `changed_when` on `add_host` and `group_by`, and gathers no facts.
 */
export const exclusions: Readonly<Record<string, ExclusionPredicate>> = {
  '`--tags` of which no task has any': (_, __, { exitCode, messages }) =>
    exitCode === 1 && messages.includes('--tags: nothing in the playbooks has the tag'),
  'no play has a host': (_, { lines }, { exitCode }) => exitCode === 6 && lines.length === 1,
  'an include whose items come in another order on each host': (_, { notes }) => notes.includes('reordered'),
  'a failure with `any_errors_fatal` or `run_once` before a `rescue`, an `always` or forced handlers': (
    _,
    { notes },
  ) => notes.includes('fatal'),
  '`meta: end_host`, `end_batch` or `end_play` in a block or include inside a `rescue`': (_, { notes }) =>
    notes.includes('ended in rescue'),
  'a handler that fails at `meta: flush_handlers` in the `rescue` or `always` of an outermost block with a `rescue`':
    (_, ansible, tsplay) =>
      ansible.notes.includes('counted as rescued') && ansible.exitCode === tsplay.exitCode,
  'a failure with `max_fail_percentage` before an `always` or forced handlers': (_, { notes }) =>
    notes.includes('limit'),
  '`meta: end_host`, `end_batch` or `end_play` after a failure in a nested block, in an include, or with forced handlers':
    (_, { notes }, { exitCode }) => notes.includes('failure lost') && exitCode === 2,
  '`meta: end_play` after a host has failed': ({ files }, ansible, tsplay) =>
    JSON.stringify(files).includes('end_play') &&
    ansible.exitCode === 0 &&
    ansible.lines.some((line) => /^recap .* failed=[1-9]/.test(line)) &&
    isDeepStrictEqual([...ansible.lines.slice(0, -1), 'exit 2'], tsplay.lines),
  'an import in a file whose name uses a variable of the host': (_, { messages }) =>
    /'group_names' is undefined\nOrigin[\s\S]*include_tasks/.test(messages),
  '`until` in `--check`': ({ files, options = [] }) =>
    options.includes('--check') && JSON.stringify(files).includes('"until"'),
  'a template in the `vars` of `apply`': ({ files }) => hasTemplateInApply(files),
}

function hasTemplateInApply(data: unknown): boolean {
  if (typeof data !== 'object' || data === null) return false
  return Object.entries(data).some(([key, inner]) =>
    key === 'apply' ? JSON.stringify(inner.vars ?? {}).includes('{{') : hasTemplateInApply(inner),
  )
}

export const exclusionOf = (...run: Parameters<ExclusionPredicate>): string | undefined =>
  Object.keys(exclusions).find((name) => exclusions[name]!(...run))
