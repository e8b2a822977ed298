import { creation, deletion } from '../../changes.js'
import { type Change, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { outputText } from '../kit/outcome.js'
import { shellScript } from '../kit/script.js'

/** The configuration that a setting belongs to: the permanent one or the running one. */
export type ConfigScope = 'permanent' | 'runtime'

/** The desired state of a firewalld setting or zone. */
export interface FirewalldSpec {
  /** The zone, or '' for the default zone. */
  readonly zone: string
  /** The setting's firewall-cmd name, such as `service` or `rich-rule`, or '' to manage the zone itself. */
  readonly element: string
  /** The setting's value, or '' for an on/off setting. */
  readonly value: string
  readonly wanted: boolean
  readonly scopes: readonly ConfigScope[]
  readonly target: string
  /** The timeout in seconds, or 0 for none. */
  readonly timeout: number
}

export interface FirewalldState {
  readonly running: boolean
  /** Whether the setting is enabled in each configuration. For a zone, whether it exists in the permanent one. */
  readonly enabled: Readonly<Partial<Record<ConfigScope, boolean>>>
  /** The zone's permanent target, if it was queried. */
  readonly target: string
}

/** The arguments of each firewall-cmd call. */
export type FirewalldChanges = readonly (readonly string[])[]

// firewall-cmd exits with 0 for yes, 1 for no and 252 if firewalld is not running. Any other code is an error. Each call starts
// Python, which is slow, so there is no separate call to check whether firewalld is running.
const script = shellScript(
  'probe-firewalld',
  'probe',
  ['zone', 'element', 'value', 'permanent', 'runtime', 'target'],
  `PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
command -v firewall-cmd >/dev/null 2>&1 || { echo absent; exit 0; }
ask() {
  cmd_output=$(firewall-cmd "$@" 2>&1)
  code=$?
  case $code in
    0 | 1) ;;
    252) echo stopped; exit 0 ;;
    *) printf '%s\\n' "$cmd_output" >&2; exit 1 ;;
  esac
}
query() {
  ask "$@"
  if [ "$code" -eq 0 ]; then echo yes; else echo no; fi
}
if [ -z "$element" ]; then
  ask --permanent --get-zones
  case " $(printf %s "$cmd_output" | tr '\\n' ' ') " in
    *" $zone "*) echo yes ;;
    *) echo no; exit 0 ;;
  esac
  if [ "$target" = yes ]; then firewall-cmd --permanent "--zone=$zone" --get-target || exit 1; fi
  exit 0
fi
setting=--query-$element\${value:+=$value}
if [ "$permanent" = yes ]; then query --permanent \${zone:+"--zone=$zone"} "$setting"; fi
if [ "$runtime" = yes ]; then query \${zone:+"--zone=$zone"} "$setting"; fi`,
)

/** Queries firewalld in one round trip. */
export async function probeFirewalld(host: ProbeHost, spec: FirewalldSpec): Promise<FirewalldState> {
  const { zone, element, value, scopes, target } = spec
  const yesNo = (side: ConfigScope) => (scopes.includes(side) ? 'yes' : 'no')
  const sideFlags = {
    permanent: yesNo('permanent'),
    runtime: yesNo('runtime'),
    target: target === '' ? 'no' : 'yes',
  }
  const { stdout } = await host.query(script({ zone, element, value, ...sideFlags }))
  const answers = outputText(stdout).split('\n').filter(Boolean)
  if (answers.some((line) => line === 'absent' || line === 'stopped'))
    return { running: false, enabled: {}, target: '' }
  if (element === '')
    return { running: true, enabled: { permanent: answers[0] === 'yes' }, target: answers[1] ?? '' }
  const given = (['permanent', 'runtime'] as const).filter((side) => scopes.includes(side))
  const enabled = Object.fromEntries(given.map((side, at) => [side, answers[at] === 'yes']))
  if (answers.length < given.length) throw new ModuleFailure('firewall-cmd printed nothing')
  return { running: true, enabled, target: '' }
}

/** Plans the firewall-cmd calls. */
export function planFirewalld(
  spec: FirewalldSpec,
  state: FirewalldState,
): Change<FirewalldChanges> | undefined {
  const { zone, element, value, wanted } = spec
  const subject = element === '' ? `zone ${zone}` : `${element}${value === '' ? '' : ` ${value}`}`
  if (!state.running)
    return {
      summary: [`${wanted ? 'enable' : 'disable'} ${subject}`],
      requires: ['unit:firewalld.service'],
      data: [],
    }
  const work = element === '' ? zoneCommands(spec, state) : elementCommands(spec, state)
  if (work.length === 0) return undefined
  const scopes = spec.scopes.filter((side) => state.enabled[side] !== wanted)
  const line = (on: boolean) => `${on ? subject : `no ${subject}`}\n`
  return {
    summary: [
      (wanted ? creation : deletion)(
        `${subject}${scopes.length > 0 ? ` (${scopes.join(', ')})` : ''}`,
        wanted ? 'enable' : 'disable',
      ),
    ],
    differences: [{ subject: `firewalld ${zone}`.trim(), before: line(!wanted), after: line(wanted) }],
    data: work,
  }
}

function zoneCommands({ zone, wanted, target }: FirewalldSpec, state: FirewalldState): string[][] {
  const exists = state.enabled.permanent === true
  const baseOptions = ['--permanent', `--zone=${zone}`]
  if (target !== '') {
    const createZone = exists || !wanted ? [] : [['--permanent', `--new-zone=${zone}`]]
    const wantedTarget = wanted ? target : 'default'
    return exists || wanted
      ? state.target === wantedTarget
        ? createZone
        : [...createZone, [...baseOptions, `--set-target=${wantedTarget}`]]
      : []
  }
  if (exists === wanted) return []
  return [['--permanent', `--${wanted ? 'new' : 'delete'}-zone=${zone}`]]
}

function elementCommands(spec: FirewalldSpec, state: FirewalldState): string[][] {
  const { zone, element, value, wanted, timeout } = spec
  const verb = `--${wanted ? 'add' : 'remove'}-${element}${value === '' ? '' : `=${value}`}`
  return spec.scopes
    .filter((side) => state.enabled[side] !== wanted)
    .map((side) => [
      ...(side === 'permanent' ? ['--permanent'] : []),
      ...(zone === '' ? [] : [`--zone=${zone}`]),
      verb,
      ...(timeout > 0 && wanted && side === 'runtime' ? [`--timeout=${timeout}`] : []),
    ])
}
