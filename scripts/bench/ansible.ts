import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { peerProgram } from './peers.js'
import { type Finished, runProcess, runUnchecked } from './process.js'

export interface AnsibleOptions {
  readonly forks: number
  readonly mitogen?: boolean
  readonly timeoutMs?: number
  /** An alternative ansible-playbook executable, for content that needs collections. */
  readonly program?: string
  readonly env?: Readonly<Record<string, string>>
}

/**
 * Runs ansible-playbook in a terminal, with pipelining. Its ssh control sockets are in a temporary directory and are closed afterwards, so
 * every run has to log in.
 */
export async function runAnsible(args: readonly string[], options: AnsibleOptions): Promise<Finished> {
  const folder = mkdtempSync(join(tmpdir(), 'tsb-'))
  const config = join(folder, 'ansible.cfg')
  writeFileSync(config, '')
  const mitogen = options.mitogen ? await mitogenSettings() : {}
  const env = {
    // Ansible refuses to start in a locale that is not UTF-8.
    LC_ALL: 'C.UTF-8',
    // An empty file, so that the user's and the system's settings do not apply.
    ANSIBLE_CONFIG: config,
    ANSIBLE_PIPELINING: '1',
    ANSIBLE_FORKS: `${options.forks}`,
    ANSIBLE_SSH_CONTROL_PATH_DIR: folder,
    ANSIBLE_SSH_RETRIES: '3',
    ANSIBLE_LOCAL_TEMP: join(folder, 'tmp'),
    ...mitogen,
    ...options.env,
  }
  try {
    return await runProcess([options.program ?? peerProgram('ansible-playbook'), ...args], {
      env,
      hasTerminal: true,
      timeoutMs: options.timeoutMs ?? 600_000,
    })
  } finally {
    await stopControlMasters(folder)
  }
}

async function mitogenSettings(): Promise<Record<string, string>> {
  const find = 'import ansible_mitogen; print(ansible_mitogen.__path__[0])'
  const { stdout } = await runProcess([peerProgram('python'), '-c', find])
  return {
    ANSIBLE_STRATEGY_PLUGINS: join(stdout.trim(), 'plugins/strategy'),
    ANSIBLE_STRATEGY: 'mitogen_linear',
    MITOGEN_POOL_SIZE: '32',
  }
}

/** Stops the ssh masters whose control sockets are in a directory, then deletes the directory. */
async function stopControlMasters(folder: string): Promise<void> {
  const sockets = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isSocket())
  await Promise.all(
    sockets.map(({ name }) =>
      runUnchecked(['ssh', '-o', `ControlPath=${join(folder, name)}`, '-O', 'exit', 'host']),
    ),
  )
  rmSync(folder, { recursive: true, force: true })
}
