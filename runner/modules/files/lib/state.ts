import { ModuleFailure } from '../../kit/module.js'

export type FileKind = 'file' | 'directory' | 'link' | 'fifo' | 'socket' | 'char' | 'block' | 'absent'

/** The state of a path on a host. */
export interface FileState {
  readonly kind: FileKind
  /** Whether the parent directory exists. */
  readonly parent: boolean
  /** The mode as four or five octal digits, or '' if the path is absent. */
  readonly mode: string
  readonly uid: number
  readonly gid: number
  /** The owner and group names, or the numeric IDs as strings if they have no name. */
  readonly owner: string
  readonly group: string
  /** The size in bytes. */
  readonly size: number
  /** The timestamps, in seconds since the epoch. */
  readonly mtime: number
  readonly atime: number
  readonly ctime: number
  readonly nlink: number
  readonly inode: number
  readonly device: number
  /** The hex SHA-256, if it was requested and the path is a regular file. */
  readonly sha256?: string
  /** The target of a symlink. */
  readonly target?: string
  /** Whether the path is a symlink to a directory. */
  readonly toDirectory: boolean
  /** The SELinux context, on hosts that have SELinux. */
  readonly context?: string
  /** The context that the host's policy defines for the path, if it was requested. */
  readonly policy?: string
  /** The octal umask of the script. */
  readonly umask?: string
}

const emptyFields = {
  mode: '',
  uid: -1,
  gid: -1,
  owner: '',
  group: '',
  size: 0,
  mtime: 0,
  atime: 0,
  ctime: 0,
}

/** The state of a path that does not exist. */
const absent: FileState = {
  kind: 'absent',
  parent: true,
  ...emptyFields,
  nlink: 0,
  inode: 0,
  device: 0,
  toDirectory: false,
}

/** Reads lines and bytes sequentially from a script's output. */
export class Reader {
  #at = 0

  constructor(readonly bytes: Buffer) {}

  /** Returns the next line without its newline, or undefined at the end of the output. */
  line(): string | undefined {
    if (this.#at >= this.bytes.length) return undefined
    const end = this.bytes.indexOf(10, this.#at)
    const stop = end < 0 ? this.bytes.length : end
    const line = this.bytes.toString('utf8', this.#at, stop)
    this.#at = stop + 1
    return line
  }

  /** Returns the next line, or throws at the end of the output. */
  requireLine(what: string): string {
    const line = this.line()
    if (line === undefined) throw new ModuleFailure(`the host's answer ends before the ${what}`)
    return line
  }

  /** Returns the next `count` bytes, or throws if fewer remain. */
  take(count: number): Buffer {
    const end = this.#at + count
    if (!(end <= this.bytes.length)) throw new ModuleFailure("the host's answer ends before a file does")
    const taken = this.bytes.subarray(this.#at, end)
    this.#at = end
    return taken
  }

  rest(): Buffer {
    return this.bytes.subarray(Math.min(this.#at, this.bytes.length))
  }
}

const kinds: Readonly<Record<number, FileKind>> = {
  1: 'fifo',
  2: 'char',
  4: 'directory',
  6: 'block',
  8: 'file',
  10: 'link',
  12: 'socket',
}

/** Returns the file type encoded in the mode bits. */
export const kindOf = (bits: number): FileKind => kinds[bits >> 12] ?? 'file'

/** Parses the output of `fs_state` (see `printState`). */
export function readState(reader: Reader): FileState {
  const first = reader.requireLine('state of a file')
  if (first === 'absent') {
    const parent = reader.requireLine('parent') === 'parent=yes'
    const state = { ...absent, parent }
    addExtras(state, reader)
    return state
  }
  if (first !== 'there')
    throw new ModuleFailure(`the host answered ${JSON.stringify(first)} for the state of a file`)
  const line = reader.requireLine('state of a file')
  if (!/^[0-9a-f]+(?: -?\d+){10}$/.test(line)) throw new ModuleFailure(`stat printed ${JSON.stringify(line)}`)
  const numbers = line.split(' ')
  const raw = Number.parseInt(numbers[0]!, 16)
  const at = (index: number): number => Number(numbers[index])
  const [uid, gid] = [at(2), at(3)]
  // Use a single literal: a run parses thousands of states, and V8 builds a literal several times faster than a spread.
  const state = {
    kind: kindOf(raw),
    parent: true,
    mode: (raw & 0o7777).toString(8).padStart(4, '0'),
    uid,
    gid,
    owner: nameOr(reader.requireLine('owner'), uid),
    group: nameOr(reader.requireLine('group'), gid),
    size: at(4),
    mtime: at(5),
    nlink: at(6),
    inode: at(7),
    device: at(8),
    atime: at(9),
    ctime: at(10),
    toDirectory: false,
  }
  addExtras(state, reader)
  return state
}

// GNU and busybox stat print UNKNOWN for an ID without a name. A real account named UNKNOWN is not supported.
const nameOr = (name: string, id: number) => (name === 'UNKNOWN' || name === '' ? `${id}` : name)

type Extras = {
  -readonly [K in 'toDirectory' | 'sha256' | 'target' | 'context' | 'policy' | 'umask']?: FileState[K]
}

function addExtras(state: Extras, reader: Reader): void {
  for (
    let line = reader.requireLine('end of the state');
    line !== '';
    line = reader.requireLine('end of the state')
  ) {
    if (/^[0-9a-f]{64} [ *]-$/.test(line)) state.sha256 = line.slice(0, 64)
    else if (line.startsWith('link=')) state.target = line.slice(5)
    else if (line.startsWith('more=')) state.target = `${state.target}\n${line.slice(5)}`
    else if (line.startsWith('context=')) state.context = line.slice(8)
    else if (line.startsWith('policy=')) state.policy = line.slice(7)
    else if (line.startsWith('umask=')) state.umask = line.slice(6)
    else if (line === 'todir') state.toDirectory = true
  }
}
