import { join } from 'node:path'
import { expect } from 'vitest'
import { setUpHome, type } from '../../lab/operator/workstation.js'
import type { Cluster } from '../driver/cluster.js'
import { testedBuild } from '../driver/program.js'

/** Compares the screen of `tsplay verify` with its transcript. The stand-in of the other transcripts runs no pods. */
export async function verifyInTerminal(cluster: Cluster): Promise<void> {
  const { lab, dir } = cluster
  for (const status of await cluster.onAll('ufw status')) expect(status).toContain('Status: active')
  const home = join(dir, 'operator')
  setUpHome(lab, home, testedBuild.program)
  const { code, screen } = await type('tsplay verify', { home, cwd: dir })
  expect(code, screen).toBe(0)
  const shown = screen.replace(/\s{2,}\d+\.\d\s+s$/gm, '').replace(/(?<=Done in )\d+\.\d s/, '1.0 s')
  await expect(`$ tsplay verify\n${shown}\n`).toMatchFileSnapshot(join(import.meta.dirname, 'transcript.txt'))
}
