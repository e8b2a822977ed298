import { taskTitle } from '../format.js'
import type { CreateReport } from './report-file.js'

/** A Chrome trace for Perfetto or `chrome://tracing`, with one row per host. Times are in microseconds. */
export const createTraceReport: CreateReport = (now) => {
  const events: object[] = []
  const rows = new Map<string, number>()
  const plays: { readonly name: string; readonly started: number }[] = []
  let startedAt = 0
  const micros = (ms: number): number => Math.max(0, Math.round(ms * 1000))

  const rowOf = (host: string): number => {
    const known = rows.get(host)
    if (known !== undefined) return known
    const row = rows.size + 1
    rows.set(host, row)
    events.push({ name: 'thread_name', ph: 'M', pid: 1, tid: row, args: { name: host } })
    return row
  }

  return {
    handle(event) {
      const ended = now() - startedAt
      if (event.type === 'run_started') {
        startedAt = now()
        events.push({ name: 'process_name', ph: 'M', pid: 1, args: { name: event.playbooks.join(' ') } })
        events.push({ name: 'thread_name', ph: 'M', pid: 1, tid: 0, args: { name: 'plays' } })
      } else if (event.type === 'play_started') plays.push({ name: event.play, started: ended })
      else if (event.type === 'play_finished') {
        const { name, started } = plays.pop() ?? { name: event.play, started: 0 }
        events.push({
          name,
          cat: 'play',
          ph: 'X',
          pid: 1,
          tid: 0,
          ts: micros(started),
          dur: micros(ended - started),
        })
      } else if (event.type === 'host_finished') {
        const { host, status, durationMs, items } = event.result
        events.push({
          name: taskTitle(event.task),
          cat: status,
          ph: 'X',
          pid: 1,
          tid: rowOf(host),
          ts: micros(ended - durationMs),
          dur: micros(durationMs),
          args: {
            status,
            module: event.task.module,
            task: event.task.at,
            message: items.find((item) => item.message !== undefined)?.message,
          },
        })
      }
    },
    text: () =>
      `{"displayTimeUnit":"ms","traceEvents":[\n${events.map((event) => JSON.stringify(event)).join(',\n')}\n]}\n`,
  }
}
