import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmdirSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { renderPrelude } from '../../../../runner/transport/session/frame.js'

const nobody = 65534

it.runIf(process.getuid?.() === 0)(
  'changes to the home directory if the working directory is not accessible',
  () => {
    const privateDir = mkdtempSync(join(tmpdir(), 'tsplay-closed-'))
    const pwd = (uid: number) =>
      spawnSync('sh', {
        ...{ cwd: privateDir, uid, gid: uid, env: { PATH: process.env.PATH, HOME: '/usr' } },
        input: Buffer.concat([renderPrelude('0'.repeat(32)), Buffer.from('pwd\n')]),
      }).stdout.toString()
    expect(pwd(nobody)).toMatch(/\n\/usr\n$/)
    expect(pwd(0)).toMatch(new RegExp(`\n${privateDir}\n$`))
    rmdirSync(privateDir)
  },
)
