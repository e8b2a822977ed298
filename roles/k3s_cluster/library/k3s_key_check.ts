import { defineModule, ModuleFailure, z } from 'tsplay'
import { didYouMean, joinWords, outputLines, path, shellScript, text, wrongSetting } from 'tsplay/kit'

// --help omits hidden flags, so unlisted keys are tried on the command line. An invalid last flag keeps k3s from starting.
const probe = shellScript(
  'k3s_key_check',
  'probe',
  ['binaries', 'role', 'keys'],
  `eval "set -- $binaries"
k3s=
for file; do [ -n "$k3s" ] || [ ! -x "$file" ] || k3s=$file; done
[ -n "$k3s" ] || exit 0
known=$("$k3s" "$role" --help 2>/dev/null | sed -n 's/^ *--\\([a-z0-9-]*\\).*/known \\1/p')
printf '%s\\n' "$known"
eval "set -- $keys"
for key; do
  printf '%s\\n' "$known" | grep -qxF "known $key" && continue
  if "$k3s" "$role" "--$key=" --tsplay-probe 2>&1 | grep -qxF "Incorrect Usage: flag provided but not defined: -$key"; then
    printf 'unknown %s\\n' "$key"
  fi
done`,
)

const args = z.strictObject({
  binaries: z
    .array(path)
    .describe('Paths of k3s; the first that exists is asked. Without one, nothing is checked.'),
  role: z.enum(['server', 'agent']).describe('The command of k3s.'),
  keys: z.array(text).describe('Keys of config.yaml.'),
})

export const k3sKeyCheck = defineModule({
  name: 'k3s_key_check',
  doc: {
    summary: 'Check that k3s knows the keys of its configuration',
    description: 'A server only logs an unknown key, and an agent does not start with it. Changes nothing.',
    examples: ['- k3s_key_check: { binaries: [/usr/local/bin/k3s], role: server, keys: [disable, tls-san] }'],
  },
  args,
  ignoresLock: true,
  neverChanges: true,
  async probe(host, { binaries, role, keys }: z.output<typeof args>) {
    const names = keys.map((key) => key.replace(/\+$/, ''))
    const { stdout } = await host.query(
      probe({ binaries: joinWords(binaries), role, keys: joinWords(names) }),
    )
    const listed = (kind: string) =>
      outputLines(stdout).flatMap((line) =>
        line.startsWith(`${kind} `) ? [line.slice(kind.length + 1)] : [],
      )
    return { known: listed('known'), unknown: listed('unknown') }
  },
  diff({ role }, { known, unknown }) {
    if (unknown.length === 0) return undefined
    const problems = unknown.map((key) => {
      const guess = didYouMean(key, known) ?? (key.includes('_') && key.replaceAll('_', '-'))
      const advice = guess
        ? `Did you mean '${guess}'?`
        : `Correct ${role}_config_yaml: k3s ${role} --help lists the settings`
      return wrongSetting(
        { setting: `${role}_config_yaml`, path: [key] },
        `k3s ${role} has no setting '${key}'`,
        advice,
      )
    })
    throw new ModuleFailure(problems).coded('wrong-setting').concluding('No node was restarted')
  },
  apply: async () => ({}),
})
