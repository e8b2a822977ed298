import { createHash } from 'node:crypto'
import type { HostTaskResult, RunEvent, TaskInfo } from '../../events.js'
import { sanitize, shortLocation, taskTitle } from '../format.js'
import { summaryLine } from '../recap.js'
import { pageScript } from './html-script.js'
import { pageStyle } from './html-style.js'
import { type CreateReport, detailOf } from './report-file.js'

/** The maximum length of one result's details, and of all details together, in characters. */
const [maxDetailLength, maxTotalDetailLength] = [20_000, 32 * 1024 * 1024]

/** The task statuses, plus `ignored` for a failure that does not stop the play. */
const statuses: readonly string[] = [
  'ok',
  'changed',
  'skipped',
  'failed',
  'unreachable',
  'locked',
  'unknown',
  'ignored',
]

/** One result: host, task, status, start, duration and detail. Times are in milliseconds, and the rest are indices. */
type Row = readonly [number, number, number, number, number, number]

interface PageTask {
  readonly title: string
  readonly module: string
  readonly at: string
  /** An index into the list of plays, whose names may repeat. */
  readonly play: number
}

/** A self-contained HTML page with a timeline of hosts and tasks, and all changes, failures and differences. */
export const createHtmlReport: CreateReport = (now) => {
  const hosts = createInterner<string>()
  const details = createInterner<string>()
  const plays: string[] = []
  const tasks: PageTask[] = []
  const taskIds = new Map<string, number>()
  const rows: Row[] = []
  const messages: string[] = []
  let [title, startedAt, totalDetailLength] = ['', now(), 0]
  let ended: Extract<RunEvent, { type: 'run_finished' }> | undefined
  let isCheck = false

  const taskIndex = (task: TaskInfo): number => {
    const play = plays.length - 1
    const key = `${task.id} ${play} ${task.at}`
    const known = taskIds.get(key)
    if (known !== undefined) return known
    taskIds.set(key, tasks.length)
    return tasks.push({ title: taskTitle(task), module: task.module, at: shortLocation(task.at), play }) - 1
  }

  const detailIndex = (result: HostTaskResult): number => {
    const text = detailOf(result)
    if (text === '') return -1
    const truncated = text.length > maxDetailLength ? `${text.slice(0, maxDetailLength)}…` : text
    if (totalDetailLength > maxTotalDetailLength)
      return details.indexOf('the report reached its maximum size: later results are missing')
    const { length } = details.all
    const index = details.indexOf(sanitize(truncated))
    if (details.all.length > length) totalDetailLength += truncated.length
    return index
  }

  return {
    handle(event) {
      if (event.type === 'run_started') {
        startedAt = now()
        isCheck = event.check
        title = event.playbooks.join(' ')
      } else if (event.type === 'play_started') {
        plays.push(sanitize(event.play))
        for (const host of event.hosts) hosts.indexOf(host)
      } else if (event.type === 'host_finished') {
        const { result, task } = event
        const start = Math.max(0, now() - startedAt - result.durationMs)
        rows.push([
          hosts.indexOf(result.host),
          taskIndex(task),
          statuses.indexOf(result.ignored ? 'ignored' : result.status),
          Math.round(start),
          Math.round(result.durationMs),
          detailIndex(result),
        ])
      } else if (event.type === 'message') messages.push(`${event.level}: ${sanitize(event.text)}`)
      else if (event.type === 'run_finished') ended = event
    },
    text: () =>
      pageOf(title, {
        title,
        check: isCheck,
        started: new Date(startedAt).toISOString(),
        durationMs: Math.round(ended?.durationMs ?? now() - startedAt),
        exitCode: ended?.exitCode ?? null,
        next: ended?.next ?? null,
        summaries: (ended?.summaries ?? []).map(({ title, lines }) => ({
          title,
          text: lines.map(summaryLine).join('\n'),
        })),
        statuses,
        hosts: hosts.all,
        plays,
        tasks,
        rows,
        details: details.all,
        messages,
      }),
  }
}

/** Creates a table that gives each distinct value an index, in insertion order. */
function createInterner<T>(): { readonly all: readonly T[]; indexOf(value: T): number } {
  const indexes = new Map<T, number>()
  const all: T[] = []
  return {
    all,
    indexOf: (value) => indexes.getOrInsertComputed(value, () => all.push(value) - 1),
  }
}

const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** Renders the page. Untrusted text is embedded only as escaped JSON, and the CSP allows no script but the report's. */
function pageOf(title: string, data: object): string {
  const json = JSON.stringify(data).replace(/[<>&\u2028\u2029]/g, (character) => {
    return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src ${hashOf(pageScript)}`
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width">
<title>${title.replace(/[<>&]/g, '')} – tsplay</title>
<style>${pageStyle}</style>
</head>
<body>
<header><h1 id="title"></h1><p id="summary"></p></header>
<main>
<section id="summaries"></section>
<section id="failures" hidden><h2>Failures</h2></section>
<form id="filter">
<input id="search" type="search" placeholder="Search hosts, tasks and output" aria-label="Search">
<span id="statuses"></span>
<label>Width <select id="scale"><option value="time">time</option><option value="task">one column a task</option></select></label>
</form>
<section><h2>Hosts <small id="shown"></small></h2>
<div id="timeline" tabindex="0" role="img" aria-label="Tasks of each host in time; the list of tasks below has the same"><div id="height"></div><canvas id="canvas"></canvas></div>
<div id="detail" hidden></div></section>
<section><h2>Tasks <label class="soft"><input id="notable" type="checkbox"> only those that changed or failed</label></h2><div id="tasks"></div></section>
<section id="messages" hidden><h2>Messages</h2><pre></pre></section>
</main>
<script type="application/json" id="data">${json}</script>
<script>${pageScript}</script>
</body>
</html>
`
}
