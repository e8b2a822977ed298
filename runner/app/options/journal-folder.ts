import { homedir } from 'node:os'
import { join, resolve } from 'node:path'

/** `TSPLAY_JOURNAL`, which may be `none`; else a folder of the user's state (XDG). */
export function journalFolder(): string | undefined {
  const { TSPLAY_JOURNAL: said, XDG_STATE_HOME: state } = process.env
  if (said) return said === 'none' ? undefined : resolve(said)
  return join(state || join(homedir(), '.local/state'), 'tsplay/journal')
}
