import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { afterAll, describe, expect, it } from 'vitest'
import {
  jobFields,
  newJobId,
  queryJob,
  readJob,
  removeJob,
  startJob,
} from '../../../../../runner/modules/commands/async/job.js'
import { supervisorScript } from '../../../../../runner/modules/commands/async/scripts.js'
import { renderScript } from '../../../../../runner/transport/session/script.js'
import { shells } from '../../../../support/cases.js'
import { localHost } from '../../../../support/local-host.js'
import { temporaryFolder } from '../../../../support/playbook.js'

const availableShells = shells()
afterAll(() => {
  for (const shell of availableShells) shell.close()
})

const metadata = { fields: { cmd: 'x' }, limit: 20 }

describe.each(availableShells)('an async job under $name', ({ argv, env }) => {
  it('runs in the background, and reports its exit code and output', async () => {
    const host = localHost(argv, { ...env, HOME: temporaryFolder() })
    const job = newJobId()
    expect((await queryJob(host, job)).state).toBe('absent')
    const script = {
      body: 'cat; printf "%s\\n" "$word"; echo err >&2; exit 4',
      vars: { word: "it's" },
      stdin: 'in ',
    }
    const folder = await startJob(host, job, script, metadata)
    let report = await queryJob(host, job)
    for (let tries = 0; report.state === 'running' && tries < 200; tries++) {
      await delay(10)
      report = await queryJob(host, job)
    }
    expect(report).toMatchObject({ state: 'finished', folder, note: metadata, expired: false })
    const { completed } = report as Extract<typeof report, { state: 'finished' }>
    expect([completed.code, `${completed.stdout}`, `${completed.stderr}`]).toEqual([4, "in it's\n", 'err\n'])
    expect(() => jobFields(job, report)).toThrow('non-zero return code')
  })

  it.each(['/proc/missing', ''])('runs if HOME is %j', async (HOME) => {
    const host = localHost(argv, { ...env, HOME })
    const job = newJobId()
    await startJob(host, job, { body: 'exit 4' }, metadata)
    await expect.poll(() => queryJob(host, job)).toMatchObject({ completed: { code: 4 } })
    await removeJob(host, job)
    expect((await queryJob(host, job)).state).toBe('absent')
  })

  it('has its exit code and output recorded by the supervisor script', () => {
    const home = temporaryFolder()
    const folder = join(home, '.tsplay_async', 'j1')
    execFileSync('mkdir', ['-p', folder])
    writeFileSync(join(folder, 'program'), 'umask; echo out; exit 3')
    writeFileSync(join(folder, 'input'), '')
    const supervisor = renderScript(supervisorScript({ job: 'j1', limit: '20' })).toString()
    const [program, ...rest] = argv
    execFileSync(program!, [...rest, '-c', supervisor, 'keeper', '0027'], { env: { ...env, HOME: home } })
    expect(readFileSync(join(folder, 'code'), 'utf8')).toBe('3\n')
    expect(readFileSync(join(folder, 'stdout'), 'utf8')).toBe('0027\nout\n')
  })

  it('is reported as lost if its supervisor died', async () => {
    const home = temporaryFolder()
    const host = localHost(argv, { ...env, HOME: home })
    const folder = await startJob(host, 'j1', { body: 'sleep 5' }, metadata)
    const supervisorPid = readFileSync(join(folder, 'keeper'), 'utf8').trim()
    // The process group exists only once setsid has started.
    await expect.poll(() => process.kill(-Number(supervisorPid), 'SIGKILL')).toBe(true)
    await expect.poll(async () => (await queryJob(host, 'j1')).state).toBe('lost')
    const report = await queryJob(host, 'j1')
    expect(() => jobFields('j1', report)).toThrow('is gone')
  })
})

describe('readJob', () => {
  const parseOutput = (stdout: string) =>
    readJob({ code: 0, stdout: Buffer.from(stdout), stderr: Buffer.alloc(0), truncated: false })

  it('keeps the output of a job verbatim, including empty lines', () => {
    const head = `state finished\nfolder /f\nstarted 1\nended 2\ncode 0\nabout ${JSON.stringify(metadata)}\n\n`
    const report = parseOutput(`${head}\nstate lost\n\n`)
    expect(report).toMatchObject({ state: 'finished', startMs: 1000, endMs: 2000, note: metadata })
    expect(`${(report as { completed?: { stdout: Buffer } }).completed?.stdout}`).toBe('\nstate lost\n\n')
  })

  it('rejects malformed output', () => {
    expect(() => parseOutput('state running\nfolder /f\nabout {\n\n')).toThrow('cannot be read')
    expect(() => parseOutput(`state finished\nfolder /f\nabout ${JSON.stringify(metadata)}\n\n`)).toThrow(
      'damaged',
    )
  })
})
