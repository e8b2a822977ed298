import { describe, expect, it } from 'vitest'
import { emptyStats } from '../../../runner/engine/host/stats.js'
import type { HostStats, HostTaskResult, ItemResult, RunEvent } from '../../../runner/events.js'
import { createJsonlReporter } from '../../../runner/report/jsonl.js'
import { createPlainReporter } from '../../../runner/report/plain.js'
import { closingLine, recapLines } from '../../../runner/report/recap.js'
import { eventsOf, result } from './support.js'

const renderResults = (results: readonly HostTaskResult[], verbosity?: number): string =>
  textOf(eventsOf(results), verbosity)

function textOf(events: readonly RunEvent[], verbosity = 0): string {
  let text = ''
  const reporter = createPlainReporter({
    colour: false,
    verbosity,
    write: (chunk) => {
      text += chunk
    },
  })
  for (const event of events) reporter.handle(event)
  return text
}

describe('the plain reporter', () => {
  it('groups hosts with the same result on one line', () => {
    const text = renderResults([result('b'), result('a'), result('c', { summary: ['mode 0644 → 0600'] })])
    expect(text).toContain('  web : write a file  changed=3\n')
    expect(text).toContain('    ~ changed a b  create /etc/x\n')
    expect(text).toContain('    ~ changed c  mode 0644 → 0600\n')
  })

  it('omits a loop label that the summary already contains', () => {
    const items = (label: string) => renderResults([result('a', { label, summary: ['create /etc/x'] })])
    expect(items('/etc/x')).toContain('    ~ changed a  create /etc/x\n')
    expect(items('x')).toContain('    ~ changed a  x: create /etc/x\n')
  })

  it('hides tasks without changes, but counts them', () => {
    const quiet = [
      result('a', { status: 'ok', summary: [] }),
      result('b', { status: 'skipped', summary: [] }),
    ]
    const text = renderResults(quiet)
    expect(text).toContain('  1 task without changes\n')
    expect(text).not.toContain('write a file')
    expect(renderResults(quiet, 1)).toContain('web : write a file  ok=1 skipped=1\n')
  })

  it('shows the message, stderr and hint of a failure', () => {
    const text = renderResults([
      result('a', {
        status: 'failed',
        summary: [],
        message: 'non-zero return code',
        hint: 'look at the journal',
        result: { stderr: 'no such unit', rc: 1 },
      }),
    ])
    expect(text).toMatch(
      /✖ failed a {2}non-zero return code\n +stderr: no such unit\n +hint: look at the journal/,
    )
  })

  it('prints a failure shared by many hosts once, with the host count, the command and the task position', () => {
    const failure = {
      status: 'failed',
      summary: [],
      message: 'it failed',
      result: { cmd: ['a', 'b'], rc: 3 },
    }
    const hosts = Array.from({ length: 20 }, (_, at) => `web-${at + 1}`)
    const text = renderResults(hosts.map((host) => result(host, failure as Partial<ItemResult>)))
    expect(text).toContain('✖ failed 20 hosts: web-[1:20]  it failed\n')
    expect(text).toMatch(/ {8}cmd: a b \(exit code 3\)\n {8}task: play.yaml:1:1\n/)
    expect(text.match(/it failed/g)).toHaveLength(1)
  })

  it('groups failures that differ only by host', () => {
    const unreachableResult = (host: string, address: string) =>
      result(host, { status: 'unreachable', summary: [], message: `${host} (${address}:22) does not answer` })
    const text = renderResults([unreachableResult('db', '10.0.0.1'), unreachableResult('web', '10.0.0.2')])
    expect(text).toContain('✖ unreachable db web  … (…:22) does not answer\n')
    expect(renderResults([unreachableResult('db', '10.0.0.1')])).toContain('db (10.0.0.1:22) does not answer')
  })

  it('keeps the addresses in the indented lines of a failure', () => {
    const failedResult = (host: string, address: string) =>
      result(host, { status: 'failed', summary: [], message: `${host} needs:\n  node-ip: ${address}` })
    const text = renderResults([
      failedResult('a', '10.0.0.1'),
      failedResult('b', '10.0.0.1'),
      failedResult('c', '10.0.0.2'),
    ])
    expect(text).toContain('✖ failed a b  … needs:\n          node-ip: 10.0.0.1\n')
    expect(text).toContain('✖ failed c  c needs:\n          node-ip: 10.0.0.2\n')
  })

  it('shows the locked column only if a host is locked by another run', () => {
    const events = eventsOf([result('a', { status: 'locked', summary: [] }), result('b')])
    const last = events.at(-1)
    if (last?.type !== 'run_finished') throw new Error('the last event ends the run')
    const stats = { ...last.stats, a: { ...last.stats.a!, ok: 0, changed: 0, locked: 1 } }
    const text = textOf([...events.slice(0, -1), { ...last, stats }])
    expect(text).toContain('✖ locked a')
    expect(text).toMatch(/^a : ok=0 .*locked=1$/m)
    expect(text).toMatch(/^b : ok=1 .*locked=0$/m)
    expect(renderResults([result('b')])).not.toContain('locked')
  })

  it('shows the diffs in a result', () => {
    const differences = [{ subject: '/etc/x', before: 'one\ntwo\n', after: 'one\n2\n' }]
    expect(renderResults([result('a', { differences })])).toMatch(/-two\n +\+2/)
  })

  it('neutralizes terminal control sequences and forged lines in host output', () => {
    const evil = '\u001b[2J\u001b]52;c;aGk=\u0007\rRECAP\u0008\u0085ok : ok=9'
    const text = renderResults(
      [result('a', { status: 'failed', summary: [evil], message: evil, result: { stdout: evil } })],
      2,
    )
    expect(text).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/)
    expect(text.split('\n').filter((line) => line.startsWith('RECAP'))).toEqual(['RECAP'])
  })

  it('ends with a recap of every host, sorted', () => {
    expect(renderResults([result('b'), result('a')])).toMatch(/RECAP\na : ok=1 +changed=1 [\s\S]*\nb : ok=1/)
  })
})

it('omits all-zero counters from the recap on a narrow terminal', () => {
  const stats = { a: { ...emptyStats(), ok: 2, skipped: 1 }, b: { ...emptyStats(), ok: 1 } }
  expect(recapLines(stats, (_, text) => text, 80)).toEqual([
    'a : ok=2    changed=0    failed=0    skipped=1',
    'b : ok=1    changed=0    failed=0    skipped=0',
  ])
  expect(recapLines(stats, (_, text) => text)[0]).toContain('ignored=0')
})

it('the JSONL reporter writes one object per line', () => {
  const lines: string[] = []
  const reporter = createJsonlReporter((text) => lines.push(text))
  for (const event of eventsOf([result('a', { message: 'two\nlines' })])) reporter.handle(event)
  expect(lines.every((line) => line.endsWith('\n') && line.indexOf('\n') === line.length - 1)).toBe(true)
  expect(lines.map((line) => JSON.parse(line).v)).toEqual(lines.map(() => 1))
})

it('the closing line summarizes the run', () => {
  const closingLineFor = (hosts: readonly Partial<HostStats>[], check = false) => {
    const stats = Object.fromEntries(hosts.map((each, at) => [`h${at}`, { ...emptyStats(), ...each }]))
    return closingLine({ stats, check, durationMs: 1200 })
  }
  expect(closingLineFor([{}])).toBe('no changes on 1 host, 1.2 s')
  expect(closingLineFor([{}, {}], true)).toBe('check mode: would make no changes on 2 hosts, 1.2 s')
  expect(closingLineFor([{ changed: 1 }, {}])).toBe('1 change on 1 of 2 hosts, 1.2 s')
  expect(closingLineFor([{ changed: 2 }, { failed: 1 }])).toBe(
    '2 changes on 1 of 2 hosts, 1 of 2 hosts failed, 1.2 s',
  )
  expect(closingLineFor([{ unreachable: 1 }, {}])).toBe('no changes, 1 of 2 hosts failed, 1.2 s')
  expect(closingLineFor([{ changed: 1, unknown: 2 }], true)).toBe(
    'check mode: would make 1 change on 1 of 1 host, 2 unknown until earlier changes are applied, 1.2 s',
  )
})
