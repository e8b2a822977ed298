import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { ApplyHost } from '../../../runner/modules/kit/module.js'
import type { Script } from '../../../runner/transport/transport.js'
import { localHost } from '../local-host.js'

/** The parent of the volumes on each node. */
export const volumesDir = '/tsplay-test-volumes'

export const shell = (cwd: string, script: string, env = {}): string =>
  execFileSync('sh', ['-ec', script], {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'latin1',
    maxBuffer: 1e9,
  })

/** Returns nodes whose scripts run on this machine, each with its own directory in place of `volumesDir`. */
export function localNodes(argv: readonly string[] = ['sh']) {
  const top = mkdtempSync(join(tmpdir(), 'tsplay-nodes-'))
  onTestFinished(() => void shell('/', `chmod -R u+rwX ${top}; rm -rf ${top}`))
  const pathOn = (node: string, path: string) => path.replaceAll(volumesDir, join(top, node))
  return {
    top,
    pathOn,
    /** Runs a script in a directory of a node, which it creates. */
    sh(node: string, path: string, script: string): string {
      mkdirSync(pathOn(node, path), { recursive: true })
      return shell(pathOn(node, path), script)
    },
    /** @param disk the node whose directory it uses */
    host(name: string, disk = name): ApplyHost {
      const host = localHost(argv, { ...process.env, LC_ALL: 'C' })
      const moved = (script: Script): Script => ({
        ...script,
        vars: Object.fromEntries(
          Object.entries(script.vars ?? {}).map(([key, value]) => [key, pathOn(disk, String(value))]),
        ),
      })
      return {
        ...host,
        name,
        run: (script) => host.run(moved(script)),
        stream: (script, pipes) => host.stream!(moved(script), pipes),
        async query(script) {
          const completed = await host.query(moved(script))
          return {
            ...completed,
            stdout: Buffer.from(String(completed.stdout).replaceAll(join(top, disk), volumesDir)),
          }
        },
      }
    },
  }
}
