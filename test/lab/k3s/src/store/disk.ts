import fs from 'node:fs'
import path from 'node:path'
import { readText, writeFile } from '../core/files.js'
import {
  applyChange,
  type Change,
  emptyKv,
  follows,
  fromSnapshot,
  type Kv,
  type Snapshot,
  toSnapshot,
} from './kv.js'
import { fromSqlite, toSqlite } from './sqlite-file.js'

/** Raft's persistent state. Term and vote must survive a restart, or a server could vote twice in one term. */
export interface HardState {
  term: number
  votedFor: string
}

const compactBytes = 2 * 1024 * 1024

/** The datastore's files: a snapshot and a write-ahead log of later changes. Each change is synced to disk. */
export class Disk {
  private fd: number | undefined
  private walBytes = 0

  /** The files are in `server/db/etcd` for etcd, and are `server/db/state.db` and its siblings for SQLite. */
  constructor(
    private readonly snapshotFile: string,
    private readonly walFile: string,
    private readonly hardFile: string,
  ) {}

  protected encode: (text: string) => Buffer = (text) => Buffer.from(text)
  protected decode: (file: Buffer) => string = String

  /** Whether a datastore exists on disk. */
  get exists(): boolean {
    return fs.existsSync(this.snapshotFile)
  }

  /** Loads the latest state. Drops a last line that was only partially written before a power cut. */
  load(): Kv {
    const text = this.exists ? this.decode(fs.readFileSync(this.snapshotFile)) : undefined
    const kv = text === undefined ? emptyKv() : fromSnapshot(JSON.parse(text) as Snapshot)
    for (const line of (readText(this.walFile) ?? '').split('\n')) {
      const change = parseLine(line)
      if (change === undefined) continue
      if (follows(kv, change)) applyChange(kv, change)
    }
    this.install(kv)
    return kv
  }

  loadHardState(): HardState {
    const text = readText(this.hardFile)
    return text === undefined ? { term: 0, votedFor: '' } : (JSON.parse(text) as HardState)
  }

  saveHardState(state: HardState): void {
    writeFile(this.hardFile, JSON.stringify(state))
  }

  append(change: Change, kv: Kv): void {
    this.fd ??= fs.openSync(this.walFile, 'a', 0o600)
    const line = `${JSON.stringify(change)}\n`
    fs.writeSync(this.fd, line)
    fs.fdatasyncSync(this.fd)
    this.walBytes += line.length
    if (this.walBytes > compactBytes) this.install(kv)
  }

  /** Writes the state as the new snapshot, and truncates the log. */
  install(kv: Kv): void {
    fs.mkdirSync(path.dirname(this.walFile), { recursive: true, mode: 0o700 })
    writeFile(this.snapshotFile, this.encode(JSON.stringify(toSnapshot(kv))))
    if (this.fd !== undefined) fs.closeSync(this.fd)
    this.fd = fs.openSync(this.walFile, 'w', 0o600)
    fs.fdatasyncSync(this.fd)
    this.walBytes = 0
  }
}

/** sqlite3 does not read the stand-in's log, so each change also reaches the database after a moment. */
class SqliteDisk extends Disk {
  protected override encode = toSqlite
  protected override decode = fromSqlite
  private checkpoint: NodeJS.Timeout | undefined

  override append(change: Change, kv: Kv): void {
    super.append(change, kv)
    this.checkpoint ??= setTimeout(() => {
      try {
        if (this.exists) this.install(kv)
      } catch {
        // On a full disk, the log still has the changes.
      }
    }, 500).unref()
  }

  override install(kv: Kv): void {
    clearTimeout(this.checkpoint)
    this.checkpoint = undefined
    super.install(kv)
  }
}

function parseLine(line: string): Change | undefined {
  if (line === '') return undefined
  try {
    return JSON.parse(line) as Change
  } catch {
    return undefined
  }
}

/** Returns the files of embedded etcd. */
export function etcdDisk(dbDir: string): Disk {
  const member = path.join(dbDir, 'etcd', 'member')
  return new Disk(
    path.join(member, 'snap', 'db'),
    path.join(member, 'wal', '0.wal'),
    path.join(member, 'snap', 'hard'),
  )
}

/** Returns the files of the SQLite stand-in. */
export function sqliteDisk(dbDir: string): Disk {
  const file = path.join(dbDir, 'state.db')
  return new SqliteDisk(file, `${file}-log`, `${file}-vote`)
}
