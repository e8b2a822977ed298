import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type AnsibleOutput, runAnsible } from '../../support/ansible/ansible.js'
import { isRecording, Recording } from '../../support/ansible/recording.js'
import { play } from '../../support/playbook.js'
import {
  type CornerCase,
  filesOf,
  type RunOutcome,
  readCornerCases,
  type TraceLine,
  traceOf,
} from './corners.js'

const corners = readCornerCases().map((corner, index) => ({ ...corner, index }))
const root = mkdtempSync(join(tmpdir(), 'tsplay-corners-'))
const nameOf = ({ group, name }: CornerCase) => `${group}: ${name}`
const folderOf = (index: number) => join(root, String(index))
afterAll(() => rmSync(root, { recursive: true, force: true }))

function writeForAnsible(corner: CornerCase, dir: string): void {
  for (const [path, text] of Object.entries(filesOf(corner, 'ansible'))) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text)
  }
}

const recording = new Recording<RunOutcome>('corners')
/** Returns all inputs that the recorded result depends on. */
const inputsOf = (corner: CornerCase) => [filesOf(corner, 'ansible'), corner.args]

beforeAll(async () => {
  if (!isRecording) return
  const unrecorded = corners.filter((corner) => recording.isNew(nameOf(corner), inputsOf(corner)))
  for (const corner of unrecorded) writeForAnsible(corner, folderOf(corner.index))
  const commands = new Map(
    unrecorded.map(({ index, args }) => [
      folderOf(index),
      { argv: ['ansible-playbook', '-i', 'inventory.yaml', ...args, 'play.yaml'] },
    ]),
  )
  const outputs = await runAnsible(commands, {
    ANSIBLE_STDOUT_CALLBACK: 'trace',
    ANSIBLE_CALLBACK_PLUGINS: join(import.meta.dirname, 'ansible/callback'),
    ANSIBLE_PYTHON_INTERPRETER: '/usr/bin/python3',
    ANSIBLE_PIPELINING: '1',
    ANSIBLE_SSH_ARGS: '',
  })
  recording.write(
    corners.map((corner) => {
      const output = outputs.get(folderOf(corner.index))
      return [nameOf(corner), inputsOf(corner), output && parseAnsibleRun(output)]
    }),
  )
}, 900_000)

const counters = ['ok', 'changed', 'unreachable', 'failed', 'skipped', 'rescued', 'ignored'] as const

const countersOf = (stats: Readonly<Record<string, Readonly<Record<string, number>>>>): RunOutcome['stats'] =>
  Object.fromEntries(
    Object.entries(stats).flatMap(([host, values]) => {
      // Ansible's callback names the `failed` counter `failures`.
      const counted = counters.map((name) => [name, values[name] ?? values.failures ?? 0] as const)
      // For a host that ran no tasks, Ansible has no recap line and tsplay has one with zeros.
      return counted.some(([, count]) => count > 0) ? [[host, Object.fromEntries(counted)]] : []
    }),
  )

/** Parses the output of Ansible's trace callback. @throws with Ansible's output if there is no recap */
function parseAnsibleRun({ stdout, stderr, code }: AnsibleOutput): RunOutcome {
  const lines = stdout.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []))
  const last = lines.find((line) => 'stats' in line)
  if (!last) throw new Error(`ansible-playbook has no recap:\n${stdout}${stderr}`)
  const results: TraceLine[] = lines.filter((line) => 'task' in line)
  return { trace: traceOf(results), stats: countersOf(last.stats), exitCode: code }
}

async function runTsplayCase(corner: CornerCase): Promise<RunOutcome> {
  const ran = await play('', { args: corner.args, files: filesOf(corner, 'tsplay') })
  const results = ran.events.flatMap((event): TraceLine[] => {
    if (event.type !== 'host_finished') return []
    const { task, result } = event
    const debugItems =
      task.module === 'debug' ? result.items.filter(({ status }) => status !== 'skipped') : []
    return [
      {
        task: task.name,
        module: task.module,
        host: result.host,
        status: result.status,
        says: ['ok', 'changed'].includes(result.status) ? debugItems.map((item) => item.result.msg) : [],
      },
    ]
  })
  const stats = countersOf(ran.stats as unknown as RunOutcome['stats'])
  if (Object.keys(stats).length === 0) throw new Error(`tsplay has no recap:\n${ran.stderr}`)
  return { trace: traceOf(results), stats, exitCode: ran.exitCode }
}

describe('tsplay behaves like ansible-playbook', () => {
  test.each(corners)('$group: $name', async (corner) => {
    const [ansibleOutcome, tsplayOutcome] = [
      recording.answer(nameOf(corner), inputsOf(corner)),
      await runTsplayCase(corner),
    ]
    const compared = (['trace', 'stats', 'exitCode'] as const).filter((part) => !(part in corner.differs))
    for (const [part, why] of Object.entries(corner.differs))
      expect(tsplayOutcome[part as keyof RunOutcome], `is said to differ: ${why}`).not.toEqual(
        ansibleOutcome[part as keyof RunOutcome],
      )
    const pickCompared = ({ ...parts }: RunOutcome) =>
      Object.fromEntries(compared.map((part) => [part, parts[part]]))
    expect(pickCompared(tsplayOutcome)).toEqual(pickCompared(ansibleOutcome))
  })
})
