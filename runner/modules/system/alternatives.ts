import { z } from 'zod'
import type { Phrase } from '../../changes.js'
import { findPath } from '../files/lib/fragments.js'
import { missingPaths } from '../files/lib/missing-paths.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { int, name, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z
  .strictObject({
    name: name.refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.+-]*$/.test(v), 'is not the name of a group'),
    path: path.optional().describe('Path of the alternative to select.'),
    link: path
      .optional()
      .describe('Path of the generic link, such as /usr/bin/editor. Required for a new group.'),
    priority: int
      .optional()
      .describe('Priority of a new alternative; 50 by default. In Jinja, also of an existing one.'),
    state: z
      .enum(['selected', 'present', 'auto', 'absent'])
      .default('selected')
      .describe(
        '`selected`: register and select it. `present`: register it only. `auto`: select the alternative with the ' +
          'highest priority. `absent`: remove it.',
      ),
  })
  .refine((v) => v.state === 'auto' || v.path !== undefined, { message: 'is required', path: ['path'] })

type Args = z.output<typeof args>

const findTool = `PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
if command -v update-alternatives >/dev/null 2>&1; then alternatives=update-alternatives
elif command -v alternatives >/dev/null 2>&1; then alternatives=alternatives
else
  echo 'update-alternatives is not installed on this host' >&2
  exit 1
fi
`

const probeScript = shellScript(
  'probe-alternatives',
  'probe',
  ['name'],
  `${findTool}${findPath}fs_find "/var/lib/dpkg/alternatives/$name" || fs_find "/var/lib/alternatives/$name" || exit 0
if [ "$alternatives" = update-alternatives ] && "$alternatives" --query "$name" 2>/dev/null; then exit 0; fi
"$alternatives" --display "$name" | sed -n \\
  -e 's/^.* status is \\(auto\\|manual\\).*/Status: \\1/p' \\
  -e 's/^ *link currently points to \\(.*\\)/Value: \\1/p' \\
  -e 's/^\\(\\/.*\\) - .*priority *\\([-0-9]*\\).*/Alternative: \\1\\nPriority: \\2/p'`,
)

const applyScript = shellScript(
  'apply-alternatives',
  'apply',
  ['name', 'path', 'link', 'priority', 'steps'],
  `${findTool}for step in $steps; do
  case $step in
    install) "$alternatives" --install "$link" "$name" "$path" "$priority" >&2 || exit 1 ;;
    set) "$alternatives" --set "$name" "$path" >&2 || exit 1 ;;
    auto) "$alternatives" --auto "$name" >&2 || exit 1 ;;
    remove) "$alternatives" --remove "$name" "$path" >&2 || exit 1 ;;
  esac
done`,
)

interface State {
  readonly link: string
  readonly value: string
  readonly status: string
  readonly registered: readonly string[]
  /** The priority of the task's alternative, if it is registered. */
  readonly priority: string | undefined
}

/** Manages the program that a generic name links to (update-alternatives). */
export const alternatives = defineModule({
  name: 'alternatives',
  doc: {
    summary: 'Manage alternatives (update-alternatives)',
    examples: [
      '- name: Select the legacy iptables\n  alternatives: { name: iptables, path: /usr/sbin/iptables-legacy }',
    ],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    const lines = outputText((await host.query(probeScript({ name: args.name }))).stdout).split('\n')
    const field = (key: string) =>
      lines.find((line) => line.startsWith(`${key}: `))?.slice(key.length + 2) ?? ''
    const registered = lines.flatMap((line) => (line.startsWith('Alternative: ') ? [line.slice(13)] : []))
    const priority = lines[lines.indexOf(`Alternative: ${args.path}`) + 1]?.match(/^Priority: (.+)/)?.[1]
    return { priority, link: field('Link'), value: field('Value'), status: field('Status'), registered }
  },
  diff(args, state) {
    const { name, path = '' } = args
    const isRegistered = state.registered.includes(path)
    const isAnsible = isAnsibleTask(args)
    const hasOtherPriority = isAnsible && args.priority !== undefined && `${args.priority}` !== state.priority
    const install =
      (!isRegistered || hasOtherPriority) && path !== '' && args.state !== 'absent' ? ['install'] : []
    const link = args.link ?? state.link
    if (install.length > 0 && link === '')
      throw new ModuleFailure(`link is required for the new group ${name}`)
    const steps = {
      present: install,
      selected: [
        ...install,
        ...(state.value === path && (isAnsible || state.status === 'manual') ? [] : ['set']),
      ],
      auto: [...install, ...(state.status === 'auto' || state.status === '' ? [] : ['auto'])],
      absent: isRegistered ? ['remove'] : [],
    }[args.state]
    if (steps.length === 0) return undefined
    return {
      summary: steps.map(
        (step): Phrase => ({
          action: step === 'install' ? 'create' : step === 'remove' ? 'delete' : 'change',
          verb: step,
          subject: step === 'auto' ? name : `${path} for ${name}`,
        }),
      ),
      differences: [
        {
          subject: name,
          before: `${state.value} (${state.status})\n`,
          after: `${path || 'auto'} (${args.state})\n`,
        },
      ],
      data: { steps: steps.join(' '), link },
    }
  },
  findMissing: (host, { path = '' }, { data }) =>
    missingPaths(host, /install|set/.test(data.steps) ? [path] : []),
  async apply(host, args, { data }) {
    const { name, path = '', priority = 50 } = args
    await mustRun(
      host,
      applyScript({ name, path, priority: `${priority}`, ...data }),
      `change the group ${name}`,
    )
    return {}
  },
  result: (args, { value }) => ({ name: args.name, path: value }),
})
