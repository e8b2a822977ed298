import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { HostTaskResult, RunEvent } from '../../../runner/events.js'
import { createHtmlReport } from '../../../runner/report/files/html.js'
import { createJunitReport } from '../../../runner/report/files/junit.js'
import type { CreateReport } from '../../../runner/report/files/report-file.js'
import { createTraceReport } from '../../../runner/report/files/trace.js'
import { chromium, openPage } from '../../support/browser.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { eventsOf, result } from '../../unit/report/support.js'

const evil = '</script><script>document.title="owned"</script>]]>&\u001b[31m\u0000\ufffe\ud800'

const results = [
  result('a', { differences: [{ subject: '/etc/x', before: 'one\n', after: 'two\n' }] }),
  result('b', { status: 'failed', summary: [], message: evil, result: { cmd: ['false'], rc: 1 } }),
  result('c', { status: 'unreachable', summary: [], message: 'no answer' }),
  result('d', { status: 'skipped', summary: [] }),
  { ...result('e', { status: 'failed', summary: [], message: 'expected' }), ignored: true },
]

function report(create: CreateReport, events: readonly RunEvent[] = eventsOf(results)): string {
  let now = Date.UTC(2026, 0, 31, 10)
  const file = create(() => (now += 10))
  for (const event of events) file.handle(event)
  return file.text()
}

describe('--report junit', () => {
  it('writes a test case per task and host, and does not count ignored failures', () => {
    expect(report(createJunitReport).split('\n')).toEqual([
      '<?xml version="1.0" encoding="UTF-8"?>',
      '<testsuites>',
      '<testsuite id="0" package="tsplay" name="Everything" hostname="localhost" timestamp="2026-01-31T10:00:00" tests="5" failures="1" errors="1" time="0.100">',
      '<properties/>',
      '<testcase name="web : write a file" classname="a" time="0.012"/>',
      expect.stringMatching(
        /^<testcase .*classname="b" .*<failure type="failed" message="&lt;\/script&gt;&lt;script/,
      ),
      'cmd: false',
      'task: play.yaml:1:1</failure></testcase>',
      '<testcase name="web : write a file" classname="c" time="0.012"><error type="unreachable" message="no answer">no answer',
      'task: play.yaml:1:1</error></testcase>',
      '<testcase name="web : write a file" classname="d" time="0.012"><skipped/></testcase>',
      '<testcase name="web : write a file" classname="e" time="0.012"/>',
      '<system-out/>',
      '<system-err/>',
      '</testsuite>',
      '</testsuites>',
      '',
    ])
  })

  it('contains no characters that are invalid in XML', () => {
    expect(report(createJunitReport)).not.toMatch(
      /[\u0000-\u0009\u000b-\u001f\ufffe\uffff]|[\ud800-\udfff]|\]\]>/,
    )
  })
})

it('--report trace has a row for each host, and times in microseconds', () => {
  const { traceEvents } = JSON.parse(report(createTraceReport))
  const rows = traceEvents.filter((event: { name: string }) => event.name === 'thread_name')
  expect(rows.map((event: { args: { name: string } }) => event.args.name)).toEqual([
    'plays',
    'a',
    'b',
    'c',
    'd',
    'e',
  ])
  expect(traceEvents).toContainEqual({
    name: 'web : write a file',
    cat: 'unreachable',
    ph: 'X',
    pid: 1,
    tid: 3,
    ts: 38_000,
    dur: 12_000,
    args: { status: 'unreachable', module: 'copy', task: 'play.yaml:1:1', message: 'no answer' },
  })
})

it('writes reports after the run, and rejects an unwritable path or unknown format before it', async () => {
  const dir = temporaryFolder()
  const playbook = '- { hosts: web, gather_facts: false, tasks: [{ command: "false" }] }\n'
  const path = join(dir, 'reports/run.xml')
  expect((await play(playbook, { dir, args: ['--report', `junit=${path}`] })).exitCode).toBe(2)
  expect(readFileSync(path, 'utf8')).toContain('failures="1"')
  const refused = await play(playbook, { dir, args: ['--report', 'html=/proc/there/is/none'] })
  expect(refused).toMatchObject({ exitCode: 1, events: [] })
  expect((await play(playbook, { dir, args: ['--report', 'pdf=x'] })).exitCode).toBe(1)
})

describe.runIf(chromium)('--report html in a browser', () => {
  async function open(events?: readonly RunEvent[]) {
    const path = join(temporaryFolder(), 'run.html')
    writeFileSync(path, report(createHtmlReport, events))
    const page = await openPage(pathToFileURL(path).href)
    onTestFinished(page.close)
    return page
  }
  const countTasksScript = 'document.querySelectorAll("#tasks details").length'
  const search = (text: string) =>
    `document.getElementById('search').value = ${JSON.stringify(text)}; document.getElementById('search').dispatchEvent(new Event('input'))`

  it('filters, searches and expands tasks, and escapes host output', async () => {
    const page = await open()
    expect(await page.evaluate('document.title')).toBe('play.yaml – tsplay')
    const failures = String(await page.evaluate('document.getElementById("failures").innerText'))
    expect(failures).toContain('</script><script>document.title="owned"</script>')
    expect(failures).toContain('no answer')
    expect(failures).not.toContain('expected')
    await page.evaluate('document.querySelector("#tasks summary").click()')
    await expect
      .poll(() => page.evaluate('document.querySelector("#tasks .add")?.innerText'))
      .toContain('+++')
    const shown = () => page.evaluate('document.getElementById("shown").textContent')
    await page.evaluate('document.querySelector("[name=changed]").click()')
    expect(await shown()).toBe('4 of 5, 1 task')
    await page.evaluate(search('NO ANSWER'))
    await expect.poll(shown).toBe('1 of 5, 1 task')
    await page.evaluate(search('nothing like this'))
    await expect.poll(() => page.evaluate(countTasksScript)).toBe(0)
  })

  it('begins with the summaries', async () => {
    const summaries = [{ title: 'Plan', lines: ['1. restart <b>a</b>'] }]
    const page = await open(
      eventsOf(results).map((event) => (event.type === 'run_finished' ? { ...event, summaries } : event)),
    )
    expect(await page.evaluate('document.querySelector("main").innerText')).toMatch(
      /^Plan\s+1\. restart <b>a<\/b>/,
    )
  })

  it('groups tasks by play, and initially shows only changed and failed tasks', async () => {
    const [runStarted, playStarted, taskStarted, ...rest] = eventsOf([])
    const { task } = taskStarted as Extract<RunEvent, { type: 'task_started' }>
    const playOf = (name: string, ...statuses: HostTaskResult['status'][]): RunEvent[] => [
      { ...playStarted, play: name } as RunEvent,
      ...statuses.map((status, id): RunEvent => {
        const info = { ...task, id, name: status, role: undefined }
        return { type: 'host_finished', task: info, result: result('a', { status }) }
      }),
    ]
    const listTasksScript = `[...document.querySelectorAll('#tasks h3, #tasks summary b')].map((each) => each.innerText).join('; ')`
    const check = playOf('Check', 'ok')
    const page = await open([
      runStarted!,
      ...check,
      ...playOf('Join', 'skipped', 'changed'),
      ...playOf('Join', 'failed'),
      ...rest,
    ])
    expect(await page.evaluate(listTasksScript)).toBe(
      'Join 1 of 2 tasks; changed copy; Join 1 task; failed copy',
    )
    await page.evaluate('document.getElementById("notable").click()')
    expect(await page.evaluate(listTasksScript)).toBe(
      'Check 1 task; ok copy; Join 2 tasks; skipped copy; changed copy; Join 1 task; failed copy',
    )
    await page.evaluate(`document.getElementById("notable").click(); ${search('skipped')}`)
    await expect.poll(() => page.evaluate(listTasksScript)).toBe('Join 1 task; skipped copy')
    const unchanged = await open([runStarted!, ...check, ...rest])
    expect(await unchanged.evaluate(listTasksScript)).toBe('Check 1 task; ok copy')
  })

  it('shows 1,000 hosts with 50 tasks', async () => {
    const hosts = Array.from({ length: 1000 }, (_, at) => `web-${at}`)
    const [runStarted, playStarted, taskStarted, ...rest] = eventsOf(hosts.map((host) => result(host)))
    const info = (id: number) => ({
      ...(taskStarted as Extract<RunEvent, { type: 'task_started' }>).task,
      id,
    })
    const finished = (id: number): RunEvent[] =>
      hosts.map((host): RunEvent => {
        const done: HostTaskResult = result(
          host,
          id % 7 === 3 ? { status: 'failed', message: `${id} of ${host}` } : {},
        )
        return { type: 'host_finished', task: info(id), result: done }
      })
    const page = await open([
      runStarted!,
      playStarted!,
      ...Array.from({ length: 50 }, (_, id) => finished(id)).flat(),
      ...rest.slice(-2),
    ])
    expect(await page.evaluate(countTasksScript)).toBe(50)
    // Failures that differ only in the host name share one entry.
    expect(await page.evaluate('document.querySelectorAll("#failures .entry").length')).toBe(7)
    expect(await page.evaluate('document.querySelector("#failures pre").textContent')).toContain('3 of …')
  })
})
