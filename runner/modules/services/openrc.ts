import { creation, deletion } from '../../changes.js'
import { type ApplyHost, type Change, ModuleFailure, type ResultFields } from '../kit/module.js'
import { outputFields } from '../kit/outcome.js'
import { shellScript } from '../kit/script.js'

/** The desired state of an OpenRC service. */
export interface OpenrcSpec {
  readonly name: string
  readonly state?: 'started' | 'stopped' | 'restarted' | 'reloaded' | undefined
  readonly enabled?: boolean | undefined
  readonly runlevel: string
  /** The delay between stop and start in a restart, in seconds. */
  readonly sleep: number
  /** The timeout for the whole operation, in seconds. */
  readonly timeout: number
}

/** The probed state of an OpenRC service. */
export interface OpenrcState {
  readonly there: boolean
  readonly status: 'started' | 'stopped' | 'crashed' | 'starting' | 'stopping' | 'inactive'
  readonly runlevels: readonly string[]
}

/**
 * `show_openrc` prints whether the service exists, its status code and its runlevels. The codes are those of openrc-run:
 * 0 started, 3 stopped, 4 stopping, 8 starting, 16 inactive and 32 crashed. Any other code is an error.
 */
export const showOpenrc = `show_openrc() {
  if [ ! -e "/etc/init.d/$name" ]; then echo absent; return 0; fi
  echo there
  cmd_output=$(rc-service "$name" status 2>&1 </dev/null)
  status=$?
  case $status in
    0 | 3 | 4 | 8 | 16 | 32) echo "status $status" ;;
    *) printf '%s\\n' "rc-service $name status exits with $status: $cmd_output" >&2; exit 1 ;;
  esac
  for link in /etc/runlevels/*/"$name"; do
    if [ -L "$link" ] || [ -e "$link" ]; then
      link=\${link%/*}
      echo "runlevel \${link##*/}"
    fi
  done
}
`

const statuses: Readonly<Record<string, OpenrcState['status']>> = {
  0: 'started',
  3: 'stopped',
  4: 'stopping',
  8: 'starting',
  16: 'inactive',
  32: 'crashed',
}

/** Parses the output of `show_openrc`. */
export function readOpenrc(lines: readonly string[]): OpenrcState {
  const value = (key: string) =>
    lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1))
  return {
    there: lines.includes('there'),
    status: statuses[value('status')[0] ?? '3'] ?? 'stopped',
    runlevels: value('runlevel'),
  }
}

/** The changes, in the order in which they are applied. */
export interface OpenrcChanges {
  readonly enable: 'add' | 'del' | ''
  readonly verb: 'start' | 'stop' | 'restart' | 'reload' | 'zap-start' | ''
}

export function planOpenrc(spec: OpenrcSpec, state: OpenrcState): Change<OpenrcChanges> | undefined {
  const { name, enabled, runlevel } = spec
  const inLevel = state.runlevels.includes(runlevel)
  const enable = enabled === undefined || enabled === inLevel ? '' : enabled ? 'add' : 'del'
  const verb = verbFor(spec, state)
  if (enable === '' && verb === '') return undefined
  const wanted = verb === 'zap-start' ? 'start' : verb
  const levels =
    enable === 'add'
      ? [...state.runlevels, runlevel]
      : state.runlevels.filter((l) => enable !== 'del' || l !== runlevel)
  const after = {
    start: 'started',
    stop: 'stopped',
    restart: 'started (restarted)',
    reload: 'started (reloaded)',
    '': state.status,
  }
  return {
    summary: [
      ...(enable === ''
        ? []
        : [
            enable === 'add'
              ? creation(`${name} to ${runlevel}`, 'add')
              : deletion(`${name} from ${runlevel}`),
          ]),
      ...(wanted === '' ? [] : [`${wanted} ${name}`]),
    ],
    differences: [
      {
        subject: name,
        before: `${state.status}\n${state.runlevels.join(' ')}\n`,
        after: `${after[wanted]}\n${levels.join(' ')}\n`,
      },
    ],
    ...(state.there ? {} : { requires: [`file:/etc/init.d/${name}`] }),
    ...(wanted === '' || wanted === 'stop' ? {} : { provides: ['*'] }),
    data: { enable, verb },
  }
}

/** Chooses the action. A crashed service is zapped before it is started, because OpenRC would consider it already started. */
function verbFor({ state: wanted }: OpenrcSpec, { there, status }: OpenrcState): OpenrcChanges['verb'] {
  const up = status === 'started' || status === 'starting' || status === 'inactive'
  switch (wanted) {
    case 'started':
      return up ? '' : status === 'crashed' ? 'zap-start' : 'start'
    case 'stopped':
      return !there || status === 'stopped' || status === 'stopping' ? '' : 'stop'
    case 'restarted':
      return 'restart'
    case 'reloaded':
      return up ? 'reload' : 'start'
    default:
      return ''
  }
}

const applyScript = shellScript(
  'apply-openrc',
  'apply',
  ['name', 'enable', 'verb', 'runlevel', 'pause'],
  `PATH=$PATH:/usr/sbin:/sbin
export PATH
rc() { rc-service "$name" "$@" >&2 </dev/null; }
case $enable in
  add | del) rc-update "$enable" "$name" "$runlevel" >&2 || exit 1 ;;
esac
case $verb in
  '') ;;
  zap-start) rc zap && rc start || exit 1 ;;
  restart)
    if [ "$pause" -gt 0 ]; then
      rc stop || exit 1
      sleep "$pause"
      rc start || exit 1
    else
      rc restart || exit 1
    fi
    ;;
  *) rc "$verb" || exit 1 ;;
esac`,
)

/** @throws ModuleFailure with the error output of rc-service */
export async function applyOpenrc(
  host: ApplyHost,
  spec: OpenrcSpec,
  { enable, verb }: OpenrcChanges,
): Promise<ResultFields> {
  const { name, runlevel, sleep, timeout } = spec
  const values = { name, enable, verb, runlevel, pause: `${sleep}` }
  const fields = outputFields(await host.run(applyScript(values, { timeoutMs: Math.round(timeout * 1000) })))
  if (fields.rc === 0) return {}
  const actions = [enable === '' ? '' : `${enable} ${name} ${runlevel}`, verb === '' ? '' : `${verb} ${name}`]
  throw new ModuleFailure(
    `could not ${actions.filter((word) => word !== '').join(', ')}: ${fields.stderr}`,
    fields,
  )
}
