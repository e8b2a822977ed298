import { readTime } from '../../../expression/jinja/library/dates/parse.js'
import { ValueError } from '../../../expression/jinja/values/values.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import type { Change, ProbeHost } from '../../kit/module.js'
import { outputLines } from '../../kit/outcome.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { expandHome } from '../lib/fragments.js'
import type { PathChanges } from '../lib/path-apply.js'

/** The desired timestamps. Each is `now`, `preserve`, or a `localTime` string in the host's time zone. */
export interface WantedTimes {
  readonly state?: string | undefined
  readonly follow: boolean
  readonly recurse: boolean
  readonly followsBelow?: boolean
  readonly modification_time?: string | undefined
  readonly access_time?: string | undefined
}

/** Whether the path already has each timestamp that was given as a date. */
export interface SameTimes {
  readonly access_time?: boolean
  readonly modification_time?: boolean
}

export const isDate = (time: string | undefined): time is string =>
  time !== undefined && time !== 'now' && time !== 'preserve'

/** Parses a date with a strptime format and returns it as `2026-01-31 14:05:00`, or undefined if it is invalid. */
export function localTime(text: string, format: string): string | undefined {
  try {
    return readTime(text, format).toString().slice(0, 19)
  } catch (error) {
    if (error instanceof ValueError) return undefined
    throw error
  }
}

/** Ansible always sets the times of a link's target. `recurse` is then the option of `find` for links to directories. */
function scopeOf(times: WantedTimes): { follow: string; recurse: string } {
  if (!isAnsibleTask(times)) return { follow: yesNo(times.follow), recurse: yesNo(times.recurse) }
  return { follow: 'yes', recurse: times.recurse ? (times.followsBelow ? '-L' : '-P') : 'no' }
}

const compareScript = shellScript(
  'compare-time',
  'probe',
  ['path', 'field', 'wanted', 'follow', 'recurse'],
  `${expandHome}fs_expand "$path"
date -d "$wanted" +%s 2>/dev/null || date -j -f '%Y-%m-%d %H:%M:%S' "$wanted" +%s || exit 1
if [ "$follow" = yes ] && [ -e "$fs_path" ]; then stat -L -c "$field" -- "$fs_path" || exit 1
elif [ -e "$fs_path" ] || [ -L "$fs_path" ]; then stat -c "$field" -- "$fs_path" || exit 1
else echo absent
fi
[ "$recurse" != no ] && [ -d "$fs_path" ] || exit 0
if [ "$recurse" = yes ]; then below=$(find "$fs_path/" -exec stat -c "$field" -- {} +)
else below=$(find "$recurse" "$fs_path/" \\( ! -type l -o -exec test -e {} \\; \\) -exec stat -L -c "$field" -- {} +)
fi || exit 1
printf '%s\\n' "$below" | sort -u`,
)

/** Compares the path's timestamps with the desired ones. Queries the host only for those given as dates. */
export async function probeTimes(host: ProbeHost, path: string, times: WantedTimes): Promise<SameTimes> {
  const isSame = async (wanted: string | undefined, field: string): Promise<boolean> => {
    if (!isDate(wanted)) return false
    const values = { path, field, wanted, ...scopeOf(times) }
    return new Set(outputLines((await host.query(compareScript(values))).stdout)).size === 1
  }
  const [access_time, modification_time] = await Promise.all([
    isSame(times.access_time, '%X'),
    isSame(times.modification_time, '%Y'),
  ])
  return { access_time, modification_time }
}

/** Plans the timestamp changes, except those that `state: touch` already makes. */
export function planTimes(
  path: string,
  times: WantedTimes,
  same: SameTimes,
): Change<PathChanges> | undefined {
  const timeToSet = (name: keyof SameTimes): string => {
    const time = times[name] ?? 'preserve'
    return time === 'preserve' || same[name] || (time === 'now' && times.state === 'touch') ? '' : time
  }
  const [atime, mtime] = [timeToSet('access_time'), timeToSet('modification_time')]
  if (atime === '' && mtime === '') return undefined
  const after = Object.entries({ atime, mtime }).map(([name, time]) =>
    time === '' ? '' : `${name} ${time}\n`,
  )
  const stamp = (time: string): string => time.replace(/:(\d\d)$/, '.$1').replace(/[-: ]/g, '')
  return {
    summary: [`touch ${path}`],
    differences: [{ subject: path, before: '', after: after.join('') }],
    data: { kind: 'times', path, atime: stamp(atime), mtime: stamp(mtime), ...scopeOf(times) },
  }
}
