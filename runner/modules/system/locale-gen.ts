import { z } from 'zod'
import { presence } from '../../changes.js'
import { planEdit, probedLines } from '../files/edit/edit.js'
import { printText, readText } from '../files/edit/text-file.js'
import { applyFile } from '../files/lib/apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import type { FileProbeResult } from '../files/lib/probe.js'
import { Reader } from '../files/lib/state.js'
import { inTaskOf } from '../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { nameList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { localeLines, sameLocale } from './lib/locales.js'

const args = z.strictObject({
  name: nameList
    .refine(
      (names) => names.every((one) => /^[A-Za-z][A-Za-z0-9_.@-]*$/.test(one)),
      'is not the name of a locale',
    )
    .describe('Locales, such as `de_DE.UTF-8`.'),
  state: z.enum(['present', 'absent']).default('present'),
})

type Args = z.output<typeof args>

const file = '/etc/locale.gen'

const probeScript = shellScript(
  'probe-locales',
  'probe',
  ['file', 'supported'],
  `${printText}locale -a 2>/dev/null | sed 's/^/installed /'
if [ -e "$supported" ]; then sed 's/^/supported /' "$supported" || exit 1; fi
echo
fs_text "$file"`,
)

const generateScript = shellScript(
  'generate-locales',
  'apply',
  [],
  `PATH=$PATH:/usr/sbin:/sbin
locale-gen >&2`,
)

interface State {
  readonly installed: readonly string[]
  /** The lines of the system's SUPPORTED list, each with a locale and its character set. */
  readonly supported: readonly string[]
  readonly probed: FileProbeResult
}

/** Generates or removes locales. */
export const localeGen = editsSharedFile({
  name: 'locale_gen',
  doc: {
    summary: 'Generate or remove locales',
    description:
      'Changes /etc/locale.gen and runs `locale-gen`. Debian and Ubuntu have it in the package `locales`.',
    examples: ['- name: Generate a locale\n  locale_gen: { name: de_DE.UTF-8 }'],
  },
  args,
  async probe(host, _args: Args): Promise<State> {
    const supported = '/usr/share/i18n/SUPPORTED'
    const reader = new Reader((await host.query(probeScript({ file, supported }))).stdout)
    const lines: string[] = []
    for (let line = reader.line(); line; line = reader.line()) lines.push(line)
    const linesOfKind = (kind: string) =>
      lines.filter((line) => line.startsWith(`${kind} `)).map((line) => line.slice(kind.length + 1))
    return {
      installed: linesOfKind('installed'),
      supported: linesOfKind('supported'),
      probed: readText(reader, file),
    }
  },
  diff(args, { installed, supported, probed }): Change<FileChanges | undefined> | undefined {
    const isInstalled = (name: string) => installed.some((one) => sameLocale(one, name))
    const names = args.name.filter((name) => isInstalled(name) !== (args.state === 'present'))
    if (names.length === 0) return undefined
    const verb = args.state === 'present' ? 'generate' : 'remove'
    const summary = names.map((name) => presence(args.state === 'present', `the locale ${name}`, verb))
    if (probed.file.kind === 'absent') return { summary, requires: [`file:${file}`], data: undefined }
    const before = probedLines(probed)
    const after = localeLines(before.lines, supported, names, args.state === 'present')
    const edited = planEdit(inTaskOf(args, { backup: false }), probed, before, after)
    return { summary, differences: edited?.differences ?? [], data: edited?.data }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length)
      throw new ModuleFailure(
        `this host has no ${file}`,
        {},
        'on Debian and Ubuntu, install the package locales',
      )
    if (data) await applyFile(host, data)
    await mustRun(host, { ...generateScript({}), timeoutMs: 30 * 60_000 }, `generate ${args.name.join(', ')}`)
    return {}
  },
  result: ({ name }) => ({ name }),
})
