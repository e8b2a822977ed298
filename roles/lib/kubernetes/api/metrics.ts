import { outputLines } from 'tsplay/kit'
import { type Client, readPath } from '../client.js'
import { onFailure } from './list.js'

const wanted = /^(apiserver_requested_deprecated_apis|process_start_time_seconds)/

/** Returns those lines of the metrics of an API server that the roles use. The text is empty if they cannot be read. */
export async function readMetrics(client: Client): Promise<string> {
  const lines = await readPath(client, '/metrics').then(
    outputLines,
    onFailure(() => []),
  )
  return lines.filter((line) => wanted.test(line)).join('\n')
}

/** Returns when the API server has started, in seconds since 1970. It is 0 if the metrics do not tell. */
export const startTimeOf = (metrics: string): number =>
  Number(/^process_start_time_seconds (\S+)$/m.exec(metrics)?.[1] ?? 0)
