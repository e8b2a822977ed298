import { type Client, getObjects, mustKubectl } from '../../kubernetes/client.js'
import { referenceTo } from '../../kubernetes/manifest.js'
import { writeOf } from '../state/dry-run.js'
import { type Entry, isEmptyRecord, readRecord, recordObject, type StoredRecord } from '../state/record.js'
import { applyWrites, type Execution } from './objects.js'

export async function loadRecord(client: Client): Promise<StoredRecord> {
  const [stored] = await getObjects(client, [recordObject({ entries: [], files: [] })])
  return readRecord(stored ? JSON.stringify(stored) : '')
}

/** Writes the record, or deletes an empty one. */
export async function save(
  execution: Execution,
  former: StoredRecord,
  entries: readonly Entry[],
  waits = former.waits,
): Promise<StoredRecord> {
  const { client, request } = execution
  const record = {
    entries,
    waits,
    initialized: request.handOver?.keys ?? former.initialized,
    files: [...new Set([...request.files, ...former.files])],
    commit: request.checkout[0],
  }
  const object = recordObject(record)
  if (isEmptyRecord(record)) {
    if (former.live)
      await mustKubectl(client, ['delete', '-f', '-', '--ignore-not-found'], [referenceTo(object)])
  } else if (
    former.needsMigration ||
    former.lacksOrigins ||
    JSON.stringify(recordObject(former)) !== JSON.stringify(object)
  )
    await applyWrites(execution, [writeOf(object, former.live)])
  return { ...record, live: isEmptyRecord(record) ? undefined : object, needsMigration: false }
}
