import fs from 'node:fs'
import path from 'node:path'
import type { ServerContext } from '../api/context.js'
import { ApiError } from '../api/objects.js'
import { applyFault } from '../core/faults.js'
import { writeFile } from '../core/files.js'
import { log } from '../core/log.js'
import { type Bucket, bucketProblem } from './bucket.js'
import { encodeSnapshot } from './snapshotFile.js'
import { createZip } from './zip.js'

/** A request from `k3s etcd-snapshot`. An omitted `dir` or `name` gets the command's default, not the server's setting. */
export interface SnapshotRequest {
  operation: 'save' | 'list' | 'delete' | 'prune'
  name?: string[]
  dir?: string
  compress?: boolean
  retention?: number
  s3?: Bucket
}

export interface SnapshotResult {
  created?: string[]
  deleted?: string[]
}

/** An ETCDSnapshotFile, as `list` prints it. */
export interface SnapshotItem {
  metadata: { name: string }
  spec: { snapshotName: string; nodeName: string; location: string }
  status: { readyToUse: boolean; creationTime: string; size: string }
}

const stampOf = (name: string): number => Number(/-(\d+)(?:\.zip)?$/.exec(name)?.[1] ?? 0)

function names(directory: string): string[] {
  if (!fs.existsSync(directory)) return []
  return fs.readdirSync(directory).filter((name) => !name.includes('.tmp'))
}

function list(context: ServerContext, directory: string): SnapshotItem[] {
  return names(directory).map((name) => {
    const file = path.join(directory, name)
    const { size, mtimeMs } = fs.statSync(file)
    const created = new Date(stampOf(name) * 1000 || mtimeMs).toISOString().replace(/\.\d+Z$/, 'Z')
    return {
      metadata: { name: `local-${name}` },
      spec: { snapshotName: name, nodeName: context.nodeName, location: `file://${file}` },
      status: { readyToUse: true, creationTime: created, size: String(size) },
    }
  })
}

async function save(
  context: ServerContext,
  directory: string,
  {
    name: [base = 'on-demand'] = [],
    compress = context.config.bool('etcd-snapshot-compress'),
  }: SnapshotRequest,
): Promise<SnapshotResult> {
  await applyFault('snapshot-save', context.nodeName)
  const content = encodeSnapshot(await context.store.read())
  fs.mkdirSync(directory, { recursive: true, mode: 0o700 })
  let stamp = Math.floor(Date.now() / 1000)
  const nameOf = (): string => `${base}-${context.nodeName}-${stamp}`
  while (names(directory).some((name) => name.replace(/\.zip$/, '') === nameOf())) stamp += 1
  log('info', `Saving etcd snapshot to ${path.join(directory, nameOf())}`)
  const name = compress ? `${nameOf()}.zip` : nameOf()
  writeFile(path.join(directory, name), compress ? createZip(nameOf(), content) : content)
  return { created: [name] }
}

function remove(directory: string, wanted: readonly string[]): SnapshotResult {
  const localNames = names(directory)
  const deleted = wanted.filter((name) => {
    if (!localNames.includes(name)) log('info', `Snapshot ${name} not found locally`)
    return localNames.includes(name)
  })
  for (const name of deleted) fs.rmSync(path.join(directory, name))
  return { deleted }
}

/** Deletes all but the newest snapshots whose names start with `base`, regardless of which server took them. */
function prune(directory: string, base: string, retention: number): SnapshotResult {
  if (retention < 1) return {}
  const matching = names(directory).filter((name) => name.startsWith(base))
  return remove(directory, matching.sort((a, b) => stampOf(b) - stampOf(a)).slice(retention))
}

/** Handles a snapshot request. @throws ApiError 400 for any S3 request, because buckets are unreachable */
export async function handleSnapshotRequest(
  context: ServerContext,
  request: SnapshotRequest,
): Promise<SnapshotResult | { apiVersion: 'v1'; kind: 'List'; items: SnapshotItem[] }> {
  if (request.s3 !== undefined)
    throw new ApiError(400, 'BadRequest', `failed to initialize S3 client: ${bucketProblem(request.s3)}`)
  const directory = request.dir ?? path.join(context.dirs.db, 'snapshots')
  switch (request.operation) {
    case 'save':
      return save(context, directory, request)
    case 'list':
      return { apiVersion: 'v1', kind: 'List', items: list(context, directory) }
    case 'delete':
      return remove(directory, request.name ?? [])
    case 'prune':
      return prune(
        directory,
        request.name?.[0] ?? 'on-demand',
        request.retention ?? context.config.int('etcd-snapshot-retention', 5),
      )
  }
}
