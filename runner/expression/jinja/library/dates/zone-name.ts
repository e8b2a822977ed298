import { spawnSync } from 'node:child_process'
import { fail } from '../../values/values.js'

/** Returns the abbreviation of the controller's time zone, such as CEST. Those of `Intl` differ from the C library's. */
export function zoneName(epoch: number): string {
  const time = process.platform === 'linux' ? ['-d', `@${epoch}`] : ['-r', String(epoch)]
  const { status, stdout } = spawnSync('date', [...time, '+%Z'], { encoding: 'utf8', timeout: 10_000 })
  return status === 0 ? stdout.trim() : fail('strftime: the format code %Z needs the program date')
}
