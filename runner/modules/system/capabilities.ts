import { z } from 'zod'
import { presence } from '../../changes.js'
import { findPath } from '../files/lib/fragments.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { name, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z
  .strictObject({
    path: path.refine((v) => v.startsWith('/'), 'must be an absolute path').describe('Path of the program.'),
    capability: name
      .transform((v) => v.trim().toLowerCase())
      .refine(
        (v) => /^cap_[a-z_]+([+=][eip]+)?$/.test(v),
        'must be a capability with its sets: cap_net_raw+ep',
      )
      .describe(
        'Capability with its sets, such as `cap_net_raw+ep`. With `absent`, the sets may be omitted.',
      ),
    state: z.enum(['present', 'absent']).default('present'),
  })
  .superRefine(({ capability, state }, context) => {
    if (state === 'present' && !/[+=]/.test(capability))
      context.addIssue({ code: 'custom', message: 'needs its sets: +ep', path: ['capability'] })
  })

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-capabilities',
  'probe',
  ['path'],
  `${findPath}LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
fs_find "$path" || { echo absent; exit 0; }
command -v getcap >/dev/null 2>&1 || { echo 'getcap is not installed on this host' >&2; exit 1; }
cmd_output=$(getcap "$path" 2>&1) || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
printf 'there\\n%s\\n' "\${cmd_output#"$path"}"`,
)

const applyScript = shellScript(
  'apply-capabilities',
  'apply',
  ['path', 'capabilities'],
  `PATH=$PATH:/usr/sbin:/sbin
if [ -n "$capabilities" ]; then setcap "$capabilities" "$path" >&2; else setcap -r "$path" >&2; fi`,
)

/** Maps each capability of a file to the sorted letters of its sets. */
type Capabilities = ReadonlyMap<string, string>

const setsOf = (letters: string) => [...new Set(letters)].sort().join('')

/** Parses getcap output in the old format ` = cap_a,cap_b+ep cap_c+i` or the new format ` cap_a,cap_b=ep`. */
export function readCapabilities(printed: string): Capabilities {
  const groups = printed.matchAll(/(cap_[a-z_,0-9]+)[+=]([eip]+)/g)
  return new Map(
    [...groups].flatMap(([, names = '', sets = '']) => names.split(',').map((one) => [one, setsOf(sets)])),
  )
}

/** Manages the file capabilities of programs. */
export const capabilities = defineModule({
  name: 'capabilities',
  doc: {
    summary: 'Manage the capabilities of programs',
    description: 'The host needs `getcap` and `setcap`. Debian has them in the package `libcap2-bin`.',
    examples: [
      '- name: Let a program open raw sockets\n  capabilities: { path: /usr/local/bin/prober, capability: cap_net_raw+ep }',
    ],
  },
  args,
  aliases: { key: 'path', cap: 'capability' },
  async probe(host, args: Args): Promise<Capabilities | undefined> {
    const [kind, ...rest] = outputText((await host.query(probeScript({ path: args.path }))).stdout).split(
      '\n',
    )
    return kind === 'absent' ? undefined : readCapabilities(rest.join('\n'))
  },
  diff(args, current): Change<string> | undefined {
    const [name = '', sets = ''] = args.capability.split(/[+=]/)
    if (!current && args.state === 'absent') return undefined
    const isUpToDate = args.state === 'present' ? current?.get(name) === setsOf(sets) : !current?.has(name)
    if (isUpToDate) return undefined
    const after = new Map(current ?? [])
    if (args.state === 'present') after.set(name, setsOf(sets))
    else after.delete(name)
    const subject = `${args.state === 'present' ? `${args.capability} to` : `${name} from`} ${args.path}`
    return {
      summary: [presence(args.state === 'present', subject, 'add')],
      differences: [{ subject: args.path, before: linesOf(current ?? new Map()), after: linesOf(after) }],
      ...(current ? {} : { requires: [`file:${args.path}`] }),
      data: [...after].map(([one, letters]) => `${one}=${letters}`).join(' '),
    }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`${args.path} does not exist`)
    await mustRun(
      host,
      applyScript({ path: args.path, capabilities: data }),
      `set the capabilities of ${args.path}`,
    )
    return {}
  },
  result: ({ state }) => ({ state }),
})

const linesOf = (all: Capabilities) => [...all].map(([name, sets]) => `${name}=${sets}\n`).join('')
