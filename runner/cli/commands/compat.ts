import { examine, type Findings } from '../../app/compat/examine.js'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { withExtraVars } from '../../app/options/extra-vars.js'
import { readOptions } from '../../app/options/options.js'
import { readKeyring } from '../../app/options/vault-keys.js'
import { formatLocations } from '../../app/python-notice.js'
import { planOptionsOf } from '../../app/run.js'
import { type Diagnostic, shownParts, usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { vaultedFiles } from '../../expression/vault.js'
import { amount } from '../../host-ranges.js'
import { isUnreadable } from '../../playbook/load.js'
import { createPython } from '../../python/index.js'
import { formatPosition } from '../../source.js'
import { sumBy } from '../../sum.js'
import { diskFiles } from '../../syntax/files.js'
import type { Ask } from '../../transport/transport.js'
import { parseArguments } from '../arguments.js'
import { commandOptions } from '../command-options.js'
import type { CommandContext } from './options.js'

/** Checks whether playbooks will run. Exits with 1 if anything blocks them. @throws InputError for an invalid option */
export async function compatCommand(
  argv: readonly string[],
  { stdout, cwd, ask }: CommandContext & { readonly ask: Ask },
): Promise<ExitCode> {
  const { values, positionals } = parseArguments('tsplay compat', argv, commandOptions.compat)
  if (positionals.length === 0) throw usage('no playbook given', 'tsplay compat -i inventory.yaml site.yaml')
  const given = readOptions(values, positionals, readAnsibleSettings(process.env, cwd))
  const files = vaultedFiles(diskFiles(), await readKeyring(given.vault ?? {}, ask))
  const options = withExtraVars(given, files)
  const python = createPython({ ...options.ansible, cwd, files })
  try {
    const findings = examine({ ...planOptionsOf(options, files, cwd), python })
    const version = findings.python.size > 0 ? python.ansible.installation.version : ''
    const text = [
      ...sections(findings, options.warnings, version),
      formatConclusion(findings, options.inventories.length > 0),
    ]
    stdout.write(`${text.join('\n\n').replaceAll(`${cwd}/`, '')}\n`)
    return findings.blockers.length > 0 ? exitCodes.badInput : exitCodes.ok
  } finally {
    python.ansible.close()
  }
}

function sections(findings: Findings, settingWarnings: readonly Diagnostic[], version: string): string[] {
  const native = [...findings.native].sort(
    ([a, countA], [b, countB]) => countB - countA || a.localeCompare(b),
  )
  const total = sumBy(native, ([, count]) => count)
  const names = native.map(([name, count]) => `${name}\0${count}`).join(', ')
  const all: Readonly<Record<string, readonly string[]>> = {
    [`Native (${amount(total, 'task')})`]: (names.match(/\S.{0,96}(?= |$)/g) ?? []).map((line) =>
      line.replaceAll('\0', ' '),
    ),
    [`Through Python (ansible-core ${version}; modules need Python on their hosts)`]: [
      ...findings.python,
    ].map(([name, spans]) => (spans.length > 0 ? `${name} (${formatLocations(spans)})` : name)),
    Blockers: findings.blockers.flatMap(linesOf),
    'Unsupported, but a run fails only if it gets there': findings.conditional.flatMap(linesOf),
    'Ignored settings': settingWarnings.flatMap(linesOf),
    Warnings: findings.warnings.flatMap(linesOf),
    'Requirements that are not installed': findings.requirements.flatMap(({ names, command }) => [
      names.join(', '),
      `  ${command}`,
    ]),
    'Not examined, because only the run knows what they include': [
      ...new Set(findings.unresolvedIncludes.map(formatPosition)),
    ],
  }
  return Object.entries(all)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [`${title}:`, ...lines.map((line) => `  ${line}`)].join('\n'))
}

function linesOf(diagnostic: Diagnostic): string[] {
  const { at, message, hint } = shownParts(diagnostic)
  return [at ? `${at}: ${message}` : message, ...(hint ? [`  ${hint}`] : [])]
}

function formatConclusion({ blockers, conditional }: Findings, hasInventory: boolean): string {
  const isIncomplete = blockers.some(isUnreadable)
  return [
    blockers.length > 0 ? `It will not run: ${amount(blockers.length, 'blocker')}.` : 'No blocker.',
    conditional.length > 0 &&
      `It fails if a host reaches ${conditional.length === 1 ? 'the place' : 'one of the places'} listed as unsupported.`,
    isIncomplete && 'Variables and handlers are checked once all files and roles can be read.',
    !hasInventory && 'Without -i, hosts and their variables were not checked.',
  ]
    .filter(Boolean)
    .join(' ')
}
