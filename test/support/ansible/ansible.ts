import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** An `ansible-playbook` or `ansible-inventory` command. */
interface AnsibleCommand {
  readonly argv: readonly string[]
  /** The working directory. Defaults to the command's output directory. */
  readonly cwd?: string
}

/** The output and exit code of an Ansible command. */
export interface AnsibleOutput {
  readonly stdout: string
  readonly stderr: string
  readonly code: number
}

/**
 * Runs Ansible commands, keyed by output directory. Used by `npm run record`, which puts ansible-core's Python in PATH.
 * All commands fork from one Python process, because loading Ansible takes longer than most of them.
 */
export async function runAnsible(
  commands: ReadonlyMap<string, AnsibleCommand>,
  env: Readonly<Record<string, string>>,
): Promise<ReadonlyMap<string, AnsibleOutput>> {
  for (const [folder, command] of commands) {
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'command.json'), JSON.stringify(command))
  }
  const words = [join(import.meta.dirname, 'run.py'), ...commands.keys()]
  const child = spawn('python', words, {
    env: {
      ...process.env,
      ANSIBLE_NOCOLOR: '1',
      PYTHONDONTWRITEBYTECODE: '1',
      PYTHONWARNINGS: 'ignore',
      ...env,
    },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const [code] = await once(child, 'close')
  if (code !== 0) throw new Error(`run.py ended with ${code}`)
  const read = (folder: string, name: string): string => readFileSync(join(folder, name), 'utf8')
  return new Map(
    [...commands.keys()].map((folder) => [
      folder,
      {
        stdout: read(folder, 'said'),
        stderr: read(folder, 'complained'),
        code: Number(read(folder, 'code')),
      },
    ]),
  )
}
