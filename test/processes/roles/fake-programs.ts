import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { localController, runModule } from '../../support/cases.js'
import { findModule } from '../../support/library.js'
import { localHost } from '../../support/local-host.js'
import { temporaryFolder } from '../../support/playbook.js'
import { needsTools } from '../../support/tools.js'

/** Runs modules on a host with these scripts in its PATH. The scripts run in the directory of `files`. */
export function withPrograms(scripts: Record<string, string>, files: Record<string, string>, shell = 'dash') {
  needsTools(shell)
  const programs = Object.entries(scripts).map(([name, body]) => [
    name,
    `#!/bin/sh\ncd "\${0%/*}" || exit\n${body}\n`,
  ])
  const dir = temporaryFolder({ ...files, ...Object.fromEntries(programs) })
  for (const name of Object.keys(scripts)) chmodSync(join(dir, name), 0o755)
  const target = {
    host: localHost(shell === 'busybox' ? [shell, 'ash'] : [shell], { PATH: `${dir}:${process.env.PATH}` }),
    controller: localController(dir),
  }
  return {
    run: async (module: string, args: object) =>
      (await runModule(findModule(module)!, { kubectl: 'kubectl', ...args }, target, true)).fields,
    read: (name: string) => readFileSync(join(dir, name), 'utf8'),
  }
}
