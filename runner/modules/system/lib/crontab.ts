/** The desired state of a crontab entry. */
export interface CronSpec {
  readonly name: string
  readonly job?: string | undefined
  readonly minute: string
  readonly hour: string
  readonly day: string
  readonly month: string
  readonly weekday: string
  readonly special_time?: string | undefined
  readonly state: 'present' | 'absent'
  readonly disabled: boolean
  readonly env: boolean
  /** The user field of a job in /etc/cron.d, or '' in a user's crontab. */
  readonly userField: string
}

/** Adds, updates or removes the entry. A job is identified by the `#Ansible:` comment above it. */
export function editCrontab(spec: CronSpec, lines: readonly string[]): readonly string[] {
  return spec.env ? editVariable(spec, lines) : editJob(spec, lines)
}

function editJob(spec: CronSpec, lines: readonly string[]): readonly string[] {
  const mark = `#Ansible: ${spec.name}`
  const job = jobLine(spec)
  const entry = spec.state === 'absent' ? [] : [mark, job]
  const isMark = (line: string | undefined) => line?.startsWith('#Ansible: ') ?? false
  const first = lines.indexOf(mark)
  if (first < 0) {
    // Adopt the same job without a marker, or it would run twice.
    const at = lines.findIndex((line, index) => line === job && !isMark(lines[index - 1]))
    return at < 0 || entry.length === 0 ? [...lines, ...entry] : lines.toSpliced(at, 0, mark)
  }
  if (entry.length > 0 && lines[first + 1] === job) return lines
  // The job line may have been deleted manually, leaving only its marker.
  return lines.flatMap((line, at) =>
    line === mark ? entry : lines[at - 1] === mark && !isMark(line) ? [] : [line],
  )
}

function jobLine({
  special_time,
  minute,
  hour,
  day,
  month,
  weekday,
  userField,
  job = '',
  disabled,
}: CronSpec): string {
  const when = special_time ? `@${special_time}` : [minute, hour, day, month, weekday].join(' ')
  return `${disabled ? '#' : ''}${[when, userField, job].filter((part) => part !== '').join(' ')}`
}

function editVariable({ name, job = '', state }: CronSpec, lines: readonly string[]): readonly string[] {
  const matches = (line: string) => line.replace(/\s*=.*$/s, '').trim() === name && line.includes('=')
  const wanted = state === 'absent' ? [] : [`${name}="${job}"`]
  const first = lines.find(matches)
  // Add a new variable at the top, because it applies only to the jobs below it.
  if (first === undefined) return [...wanted, ...lines]
  return first === wanted[0] ? lines : lines.flatMap((line) => (matches(line) ? wanted : [line]))
}

/** Returns a crontab's job and variable names, as the `jobs` and `envs` fields of Ansible's result. */
export const namesIn = (lines: readonly string[]) => ({
  jobs: lines.flatMap((line) => /^#Ansible: (.*)/.exec(line)?.[1] ?? []),
  envs: lines.flatMap((line) => /^([^\s=]+)=/.exec(line)?.[1] ?? []),
})
