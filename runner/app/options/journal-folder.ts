import { homedir } from 'node:os'
import { join, resolve } from 'node:path'

/** Returns the journal directory: `TSPLAY_JOURNAL` (`none` disables it), or a directory under the XDG state home. */
export function journalFolder(): string | undefined {
  const { TSPLAY_JOURNAL: configured, XDG_STATE_HOME: state } = process.env
  if (configured) return configured === 'none' ? undefined : resolve(configured)
  return join(state || join(homedir(), '.local/state'), 'tsplay/journal')
}
