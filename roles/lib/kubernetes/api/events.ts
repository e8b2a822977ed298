import type { Client } from '../client.js'
import type { Event } from './kinds.js'
import { list } from './list.js'

/** Lists the warnings of a namespace, the newest last. @param more further terms of the field selector */
export async function listWarnings(client: Client, namespace: string, ...more: string[]): Promise<Event[]> {
  const events = await list(client, 'events', { namespace, fieldSelector: ['type=Warning', ...more].join() })
  return events.sort((a, b) => (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? ''))
}
