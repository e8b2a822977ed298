import { Reader } from '../../files/lib/state.js'
import type { ProbeHost } from '../../kit/module.js'
import { shellScript } from '../../kit/script.js'
import { type Rule, readRules } from './rule.js'

/** The ufw configuration from its files, and whether its chains are loaded in the kernel. */
export interface UfwState {
  readonly installed: boolean
  readonly active: boolean
  readonly enabled: boolean
  readonly ipv6: boolean
  readonly logging: string
  readonly policies: Readonly<Record<'incoming' | 'outgoing' | 'routed', string>>
  readonly rules: readonly Rule[]
}

// Read ufw's files directly, because `ufw status` and `ufw show added` would start Python twice (0.3 s). The files contain the
// same data: ufw itself stores and reloads each rule as a `### tuple ###` line.
const script = shellScript(
  'probe-ufw',
  'probe',
  ['root'],
  `PATH=$PATH:/usr/sbin:/sbin
if ! command -v ufw >/dev/null 2>&1; then
  echo absent
  exit 0
fi
echo there
if iptables -n -L ufw-user-input >/dev/null 2>&1; then echo chains; else echo nochains; fi
for file in ufw/ufw.conf default/ufw ufw/user.rules ufw/user6.rules; do
  echo "=== $file"
  [ -e "$root/$file" ] || continue
  grep -E '^(ENABLED|LOGLEVEL|IPV6|DEFAULT_[A-Z]+_POLICY|### tuple ###)' "$root/$file" || [ $? -eq 1 ] || exit 1
done`,
)

/** Probes ufw in one round trip of a few milliseconds. Speed matters, because a loop probes once per rule. */
export async function probeUfw(host: ProbeHost, root = '/etc'): Promise<UfwState> {
  const { stdout } = await host.query(script({ root }))
  return readUfw(new Reader(stdout))
}

const policyNames: Readonly<Record<string, string>> = { ACCEPT: 'allow', DROP: 'deny', REJECT: 'reject' }

/** Parses the output of the probe script. */
export function readUfw(reader: Reader): UfwState {
  const installed = reader.requireLine('state of ufw') === 'there'
  const hasChains = installed && reader.requireLine('chains of ufw') === 'chains'
  const sections = new Map<string, string[]>()
  let current: string[] = []
  for (let line = reader.line(); line !== undefined; line = reader.line()) {
    if (line.startsWith('=== ')) {
      current = []
      sections.set(line.slice(4), current)
    } else current.push(line)
  }
  const settings = new Map(
    [...(sections.get('ufw/ufw.conf') ?? []), ...(sections.get('default/ufw') ?? [])].map((line) => {
      const [key = '', value = ''] = line.split('=')
      return [key, value.replace(/^["']|["']$/g, '').trim()] as const
    }),
  )
  const policy = (key: string, fallback: string) =>
    policyNames[settings.get(`DEFAULT_${key}_POLICY`) ?? fallback] ?? 'deny'
  const rules = (file: string, v6: boolean) => readRules((sections.get(file) ?? []).join('\n'), v6)
  const enabled = settings.get('ENABLED')?.toLowerCase() === 'yes'
  return {
    installed,
    enabled,
    active: enabled && hasChains,
    ipv6: settings.get('IPV6')?.toLowerCase() !== 'no',
    logging: settings.get('LOGLEVEL') ?? 'low',
    policies: {
      incoming: policy('INPUT', 'DROP'),
      outgoing: policy('OUTPUT', 'ACCEPT'),
      routed: policy('FORWARD', 'DROP'),
    },
    rules: [...rules('ufw/user.rules', false), ...rules('ufw/user6.rules', true)],
  }
}
