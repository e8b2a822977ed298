import type { HostTaskResult, TaskInfo } from '../../events.js'
import { sanitize, taskTitle } from '../format.js'
import { type CreateReport, detailOf } from './report-file.js'

interface Suite {
  readonly name: string
  readonly started: number
  durationMs: number
  failures: number
  errors: number
  readonly cases: string[]
}

/** A JUnit XML report, with one suite per play and one test case per task and host. */
export const createJunitReport: CreateReport = (now) => {
  const suites: Suite[] = []
  return {
    handle(event) {
      const suite = suites.at(-1)
      if (event.type === 'play_started')
        suites.push({ name: event.play, started: now(), durationMs: 0, failures: 0, errors: 0, cases: [] })
      else if (event.type === 'play_finished' && suite) suite.durationMs = event.durationMs
      else if (event.type === 'host_finished' && suite) {
        const { status, ignored, rescued } = event.result
        if (!ignored && !rescued && status === 'failed') suite.failures++
        if (!ignored && (status === 'unreachable' || status === 'locked')) suite.errors++
        suite.cases.push(caseOf(event.task, event.result))
      }
    },
    text: () =>
      `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.map(suiteXml).join('')}</testsuites>\n`,
  }
}

function suiteXml(suite: Suite, id: number): string {
  const attributes = {
    id,
    package: 'tsplay',
    name: suite.name,
    hostname: 'localhost',
    timestamp: new Date(suite.started).toISOString().slice(0, 19),
    tests: suite.cases.length,
    failures: suite.failures,
    errors: suite.errors,
    time: seconds(suite.durationMs),
  }
  return `<testsuite${formatAttributes(attributes)}>
<properties/>
${suite.cases.join('')}<system-out/>
<system-err/>
</testsuite>
`
}

function caseOf(task: TaskInfo, result: HostTaskResult): string {
  const attributes = { name: taskTitle(task), classname: result.host, time: seconds(result.durationMs) }
  const body = outcome(task, result)
  return `<testcase${formatAttributes(attributes)}${body === '' ? '/>' : `>${body}</testcase>`}\n`
}

/** Returns the outcome element of a test case. Ignored and rescued failures count as passed, since the run continued as intended. */
function outcome(task: TaskInfo, result: HostTaskResult): string {
  const { status, ignored, rescued } = result
  const message = result.items.find((item) => item.message !== undefined)?.message ?? status
  if (status === 'skipped' || status === 'unknown') return '<skipped/>'
  if (ignored || rescued || status === 'ok' || status === 'changed') return ''
  const element = status === 'failed' ? 'failure' : 'error'
  return `<${element}${formatAttributes({ type: status, message })}>${xmlText(`${detailOf(result)}\ntask: ${task.at}`)}</${element}>`
}

const seconds = (ms: number): string => (ms / 1000).toFixed(3)

const formatAttributes = (attributes: Readonly<Record<string, string | number>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${xmlText(String(value)).replaceAll('\n', '&#10;')}"`)
    .join('')

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

/** Escapes text for XML 1.0, and replaces the characters that XML cannot represent. */
function xmlText(text: string): string {
  return sanitize(text)
    .replace(
      /[\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g,
      '\ufffd',
    )
    .replace(/[&<>"]/g, (character) => entities[character]!)
}
