import { commandText } from 'tsplay/kit'

/** The errors of SQLite and etcd for a database that they cannot read. `pattern` is an extended regular expression. */
export const damagedDatastore = {
  pattern:
    'file is not a database|database disk image is malformed|failed to open database.*invalid database|failed to recover v3 backend|crc mismatch|failed to get all reachable pages',
  get explanation(): string {
    return `the datastore of this server is damaged: ${commandText('status')} shows the repair`
  },
} as const

const damage = new RegExp(damagedDatastore.pattern)

export const isDamage = (line: string): boolean => damage.test(line)
