import type { Reporter, RunEvent, TaskInfo } from '../events.js'
import { asWords, hostList } from '../host-ranges.js'
import { isFailure, oneLine, shortLocation, taskTitle } from './format.js'
import { closingLine, summaryLine } from './recap.js'

export interface GithubOptions {
  /** Writes to the job log. */
  write(text: string): void
  /** Appends Markdown to the job summary. */
  summarize(text: string): void
  /** A random token that no host can guess. It re-enables workflow commands. */
  readonly token: string
}

interface Failure {
  readonly task: TaskInfo
  readonly message: string
  readonly hosts: string[]
}

/**
 * Wraps a reporter for GitHub Actions, where any line that starts with `::` is a workflow command. Commands are disabled during
 * the run, so that hosts cannot inject them. Afterwards, it annotates each failed task and writes a job summary.
 */
export function createGithubReporter(inner: Reporter, options: GithubOptions): Reporter {
  const failures = new Map<string, Failure>()
  let title = ''
  const collect = ({ task, result }: Extract<RunEvent, { type: 'host_finished' }>): void => {
    if (!isFailure(result) || result.ignored || result.rescued) return
    const message = result.items.find((item) => item.message !== undefined)?.message ?? result.status
    const key = `${task.id} ${task.at}`
    failures
      .getOrInsertComputed(key, () => ({ task, message: oneLine(message), hosts: [] }))
      .hosts.push(result.host)
  }
  return {
    ...inner,
    handle(event) {
      if (event.type === 'run_started') {
        title = event.playbooks.join(' ')
        options.write(`::stop-commands::${options.token}\n`)
      }
      inner.handle(event)
      if (event.type === 'host_finished') collect(event)
      if (event.type !== 'run_finished') return
      options.write(`::${options.token}::\n`)
      for (const failure of failures.values()) options.write(annotation(failure))
      options.summarize(summary(title, event, [...failures.values()]))
    },
  }
}

function annotation({ task, message, hosts }: Failure): string {
  const [, file = '', line = '1', column = '1'] = /^(.*):(\d+):(\d+)$/.exec(shortLocation(task.at)) ?? []
  const title = escapeProperty(taskTitle(task))
  const text = `${message} (${hostList(hosts, asWords)})`
  return `::error file=${escapeProperty(file)},line=${line},col=${column},title=${title}::${escapeData(text)}\n`
}

const escapeData = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
const escapeProperty = (text: string): string =>
  escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C')

function summary(
  title: string,
  event: Extract<RunEvent, { type: 'run_finished' }>,
  failures: readonly Failure[],
): string {
  const rows = failures.map(
    ({ task, message, hosts }) =>
      `| ${escapeMarkdown(taskTitle(task))} | ${escapeMarkdown(hostList(hosts, asWords))} | ${escapeMarkdown(message)} |\n`,
  )
  const table = rows.length > 0 ? `\n| Failed task | Hosts | Message |\n|---|---|---|\n${rows.join('')}` : ''
  const sections = (event.summaries ?? []).map(
    ({ title, lines }) =>
      `\n#### ${escapeMarkdown(oneLine(title))}\n\n${lines.map((line) => `    ${summaryLine(line)}\n`).join('')}`,
  )
  return `### ${escapeMarkdown(title)}: ${event.exitCode === 0 ? 'done' : `exit code ${event.exitCode}`}\n\n${escapeMarkdown(closingLine(event))}\n${table}${sections.join('')}\n`
}

/** Escapes text for Markdown. */
const escapeMarkdown = (text: string): string =>
  text.replace(/[\\`*_{}[\]<>()#+!|&~@:]/g, (each) => `&#${each.charCodeAt(0)};`)
