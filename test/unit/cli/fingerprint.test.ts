import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { AppOptions } from '../../../runner/app/options/options.js'
import { completePlan, emptyOutline } from '../../../runner/app/plan/complete-plan.js'
import type { Finding } from '../../../runner/app/plan/findings.js'
import { fingerprintOf } from '../../../runner/app/plan/fingerprint.js'
import { differencesOf, type SavedPlan } from '../../../runner/app/plan/plan-file.js'
import { createRedactor } from '../../../runner/secrets/redact.js'
import { temporaryFolder } from '../../support/playbook.js'

const startMs = Date.parse('2026-03-01T04:00:00Z')

const approved = {
  key: 'key-of-the-hosts' as string | undefined,
  playbook: 'size: 1',
  template: 'size <%= size %>',
  manifest: `kind: ConfigMap\ndata: { page: ${'x'.repeat(20_000)} }`,
  tokenFile: 'first',
  limit: undefined as string | undefined,
  variables: { force: false, db_password: 'first', ansible_user: 'ann' } as object,
  contents: { a: 'one', b: 'two' } as Record<string, string>,
  /** Replaces fields of the change on each host. */
  change: {} as object,
  details: ['size: 1 → 2'],
  skipped: [] as string[],
}

type Edit = Partial<typeof approved>

/** Returns the fingerprint of a run that writes a file on each host, from a new checkout. */
function fingerprint(edit: Edit) {
  const { key, playbook, template, manifest, tokenFile, limit, variables, contents, details, skipped } = {
    ...approved,
    ...edit,
  }
  const cwd = temporaryFolder({ playbook, template, manifest, tokenFile })
  const paths = (...names: string[]) => names.map((name) => join(cwd, name))
  const findings = Object.entries(contents).map(([host, text]) => {
    const change = { action: 'change', content: `${text} from ${cwd}`, writes: [text], ...edit.change }
    return { task: {}, host, target: host, text: 'change /page', change } as unknown as Finding
  })
  const changes = [{ mark: '~', text: 'restart', hosts: ['a'], details, parts: [] }] as never
  return fingerprintOf(
    {
      ...{ exitCode: 0, isComplete: true, hasChanges: true, rows: [], lines: [], summaries: [] },
      ...{
        key,
        findings,
        redactor: createRedactor(),
        clock: { startMs, endMs: startMs + 10_000, shiftsMs: [0] },
      },
      plan: completePlan({ ...emptyOutline, changes, skipped }, findings),
      loadedFiles: paths('playbook', 'template'),
      taskFiles: paths('manifest', 'tokenFile', 'missing', '.'),
    },
    {
      inventories: paths('inventory'),
      limit,
      extraVars: new Map(Object.entries(variables)),
    } as unknown as AppOptions,
    cwd,
  )
}

const variables = (edit: object): Edit => ({ variables: { ...approved.variables, ...edit } })

describe.each([approved.key, undefined])('a saved plan with the key %s', (key) => {
  let saved: SavedPlan | undefined
  function differences(edit: Edit): string[] {
    saved ??= fingerprint({ key })
    return differencesOf(saved, fingerprint({ key, ...edit }))
  }

  it.each<[Edit, string[]]>([
    [{ key: 'key-of-other-hosts' }, ['the hosts have another identity']],
    [
      { playbook: 'size: 2', template: 'other text', manifest: 'kind: Namespace' },
      ['different: the file playbook', 'different: the file template', 'different: the file manifest'],
    ],
    [
      { limit: 'a', ...variables({ force: true, discard_data: true }) },
      ['different: the option force', 'new: --limit', 'new: the option discard_data'],
    ],
    [{ contents: { a: 'one', b: 'three' } }, ['different: the content of "change /page"']],
    [{ contents: { a: 'two', b: 'one' } }, ['different: the content of "change /page"']],
    [
      { details: ['size: 1 → 3'], skipped: ['c'] },
      ['gone: ~ restart; size: 1 → 2; a', 'new: skip c', 'new: ~ restart; size: 1 → 3; a'],
    ],
  ])('does not hold with %j', (edit, expected) => {
    expect(differences(edit)).toEqual(expected.map((text) => expect.stringContaining(text)))
  })

  it('holds for another operator, machine and order of the hosts', () => {
    const contents = { b: 'two', a: 'one' }
    expect(differences({ ...variables({ ansible_user: 'bob' }), contents })).toEqual([])
  })

  const between = (before: Edit, after: Edit) =>
    differencesOf(fingerprint({ key, ...before }), fingerprint({ key, ...after }))
  const otherContent = [expect.stringContaining('different: the content of "change /page"')]
  const [first, second] = ['20260301-040001', '20260301-040002']
  const tags = `${first} ${second}`

  it.each<[string, Edit, string, boolean]>([
    ['the clock', {}, '', true],
    ['the environment', {}, tags, false],
    ['an option', variables({ tags }), '', false],
    ['a file', { playbook: `tags: ${tags}` }, '', false],
  ])('meets another time in a content, which comes from %s', (_title, edit, environment, holds) => {
    vi.stubEnv('IMAGE_TAGS', environment)
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(between({ ...edit, contents: { a: first } }, { ...edit, contents: { a: second } })).toEqual(
      holds ? [] : otherContent,
    )
  })

  it.each([
    ['of the controller', 'localhost', {}],
    ['that is not known yet', 'a', { isUnknown: true }],
  ])('holds with another content %s', (_title, host, change) => {
    expect(between({ change, contents: { [host]: 'one' } }, { change, contents: { [host]: 'two' } })).toEqual(
      [],
    )
  })

  it('compares all arguments of a change only with a key', () => {
    expect(differences({ change: { content: 'another password' } })).toEqual(key ? otherContent : [])
  })

  it('compares secrets only with a key', () => {
    expect(differences({ tokenFile: 'second', ...variables({ db_password: 'second' }) })).toHaveLength(
      key ? 2 : 0,
    )
  })
})
