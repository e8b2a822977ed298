import { resolve } from 'node:path'
import { type Diagnostic, InputError } from '../../../../runner/errors.js'
import { loadPlan } from '../../../../runner/playbook/load.js'
import { position } from '../../../../runner/source.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { filesOfRun } from '../../../support/shipped-files.js'

export interface Options {
  readonly playbook?: string
  readonly files?: Readonly<Record<string, string>>
  readonly extraVars?: Readonly<Record<string, unknown>>
}

/** Loads a run as `--syntax-check` does, and returns each diagnostic as `LINE SEVERITY: MESSAGE (HINT)`. */
export function findings(inventory: string, { playbook = 'cluster.yaml', files, extraVars }: Options = {}) {
  const name = inventory.startsWith('[') ? 'hosts.ini' : 'inventory.yaml'
  const cwd = temporaryFolder({ [name]: inventory, ...files })
  let found: readonly Diagnostic[]
  try {
    found = loadPlan({
      inventories: [resolve(cwd, name)],
      playbooks: [playbook],
      extraVars: new Map(Object.entries(extraVars ?? {})),
      files: filesOfRun(),
      cwd,
      allowDeferral: true,
    }).warnings
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    found = error.diagnostics
  }
  return found.map(
    ({ span, severity = 'error', message, hint }) =>
      `${span ? position(span).line : '-'} ${severity}: ${message}${hint ? ` (${hint})` : ''}`,
  )
}

/** The line of the first variable in `cluster`. */
export const firstLine = 5

/** Returns an inventory with a server and an agent, and these lines as variables of both. */
export const cluster = (...lines: readonly string[]): string => `k3s_cluster:
  children: { server: { hosts: { s1: } }, agent: { hosts: { a1: } } }

  vars:
${lines.map((line) => `    ${line}\n`).join('')}`
