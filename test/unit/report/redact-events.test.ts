import { expect, it } from 'vitest'
import type { RunEvent } from '../../../runner/events.js'
import { createRedactingEmit } from '../../../runner/report/redact-events.js'
import { createRedactor } from '../../../runner/secrets/redact.js'
import { eventsOf, result } from './support.js'

const redactEvents = (secrets: readonly string[], events: readonly RunEvent[]): RunEvent[] => {
  const redactor = createRedactor()
  redactor.add(secrets)
  const shown: RunEvent[] = []
  const emit = createRedactingEmit(redactor, [{ handle: (event) => shown.push(event) }])
  for (const event of events) emit(event)
  return shown
}

it('masks secrets in the free-text fields of every event', () => {
  const secret = 'S3cr3t-value'
  const task = { id: 1, name: `set ${secret}`, module: 'copy', at: 'a.yaml:1:1', handler: false }
  const events: RunEvent[] = [
    ...eventsOf([
      result('web-1', {
        label: secret,
        message: secret,
        hint: secret,
        summary: [secret],
        says: { [secret]: secret },
        differences: [{ subject: secret, before: secret, after: secret }],
        result: { stdout: secret, stdout_lines: [secret] },
      }),
    ]),
    { type: 'play_started', play: secret, hosts: ['web-1'] },
    { type: 'play_finished', play: secret, durationMs: 1 },
    { type: 'task_started', task, hosts: ['web-1'] },
    { type: 'task_finished', task },
    { type: 'host_output', task, host: 'web-1', stream: 'stdout', text: secret },
    { type: 'retrying', task, host: 'web-1', left: 1, delayMs: 1, message: secret },
    { type: 'message', level: 'error', text: secret },
    {
      type: 'run_finished',
      stats: {},
      exitCode: 0,
      next: `tsplay -e x=${secret}`,
      durationMs: 1,
      check: false,
      custom: { run: { a: secret }, hosts: { 'web-1': { a: [secret] } } },
    },
  ]
  expect(JSON.stringify(redactEvents([secret], events))).not.toContain(secret)
})

it('never masks statuses, field names, module names or host names', () => {
  const events = eventsOf([result('web-1', { summary: [], result: { stdout: 'x' } })])
  const words = ['web-1', 'changed', 'copy', 'stdout', 'summary', 'host_finished', 'stats', 'play.yaml']
  expect(redactEvents(words, events)).toEqual(events)
})
