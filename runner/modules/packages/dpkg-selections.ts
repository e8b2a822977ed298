import { z } from 'zod'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { name } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  name: name
    .refine((v) => /^[a-z0-9][a-z0-9+.-]*(:[a-z0-9-]+)?$/.test(v), 'is not the name of a package')
    .describe('Package.'),
  selection: z
    .enum(['install', 'hold', 'deinstall', 'purge'])
    .describe('`hold` prevents upgrades of the package. `install` allows them again.'),
})

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-dpkg-selection',
  'probe',
  ['name'],
  `LC_ALL=C
export LC_ALL
command -v dpkg >/dev/null 2>&1 || { echo 'dpkg is not installed on this host' >&2; exit 1; }
dpkg --get-selections "$name"`,
)

const applyScript = shellScript(
  'apply-dpkg-selection',
  'apply',
  ['name', 'selection'],
  `printf '%s %s\\n' "$name" "$selection" | dpkg --set-selections`,
)

/** Manages dpkg package selections, such as holds. */
export const dpkgSelections = defineModule({
  name: 'dpkg_selections',
  doc: {
    summary: 'Hold packages at their version with dpkg',
    examples: [
      '- name: Keep the version of the kernel\n  dpkg_selections: { name: linux-image-amd64, selection: hold }',
    ],
  },
  args,
  async probe(host, args: Args) {
    const printed = outputText((await host.query(probeScript({ name: args.name }))).stdout)
    return printed.split(/\s+/)[1] ?? 'not present'
  },
  diff({ name, selection }, current): Change<undefined> | undefined {
    if (current === selection) return undefined
    return {
      summary: [`${name}: ${current} → ${selection}`],
      ...(current === 'not present' ? { requires: [`package:${name}`] } : {}),
      differences: [{ subject: name, before: `${current}\n`, after: `${selection}\n` }],
      data: undefined,
    }
  },
  async apply(host, { name, selection }, { requires }) {
    if (requires?.length) throw new ModuleFailure(`dpkg does not know the package ${name}`)
    await mustRun(host, applyScript({ name, selection }), `select ${selection} for ${name}`)
    return {}
  },
  result: ({ selection }, current) => ({ before: current, after: selection }),
})
