import type { Access, BenchHost } from './lib/inventory.js'
import type { MixTask } from './lib/mix-tasks.js'
import { peerProgram } from './peers.js'
import { type Finished, runProcess } from './process.js'

/** Formats a value as a Python literal. JSON strings, numbers and objects are valid Python. */
const literal = (value: unknown): string => JSON.stringify(value)

export function renderPyinfraInventory(hosts: readonly BenchHost[], access: Access): string {
  const lines = hosts.map(({ name, address, port }) => {
    const data = {
      ssh_hostname: address,
      ssh_port: port,
      ssh_user: access.user,
      ssh_key: access.key,
      ssh_known_hosts_file: access.knownHosts,
      ssh_strict_host_key_checking: 'yes',
      ssh_config_file: '/dev/null',
    }
    return `    (${literal(name)}, ${literal(data)}),`
  })
  return ['hosts = [', ...lines, ']', ''].join('\n')
}

/** Renders the tasks as pyinfra operations. */
export function renderDeploy(tasks: readonly MixTask[]): string {
  const imports = ['from io import StringIO', 'from pyinfra.operations import files, server, systemd']
  return [...imports, ...tasks.map(renderOperation), ''].join('\n')
}

function renderOperation(task: MixTask): string {
  switch (task.kind) {
    case 'copy':
      return `files.put(src=StringIO(${literal(task.content)}), dest=${literal(task.path)}, mode="644")`
    case 'lineinfile':
      return `files.line(path=${literal(task.path)}, line=${literal(task.line)})`
    case 'command':
      return `server.shell(commands=[${literal(task.cmd)}])`
    case 'file':
      return `files.directory(path=${literal(task.path)}, mode="755")`
    case 'systemd':
      return `systemd.service(service=${literal(task.unit)})`
  }
}

/** Runs on all hosts at once. With `--yes`, pyinfra skips its preview of the changes. */
export function runPyinfra(inventory: string, deploy: string, hosts: number): Promise<Finished> {
  return runProcess([peerProgram('pyinfra'), '--yes', '--parallel', `${hosts}`, inventory, deploy], {
    hasTerminal: true,
  })
}

/** Like `checkRecap`, for pyinfra, which counts every command as a change. @throws Error if the totals are wrong */
export function checkResults(
  output: string,
  tasks: readonly MixTask[],
  hosts: number,
  changed: number,
): void {
  const all = tasks.length * hosts
  const changes = changed + tasks.filter(({ kind }) => kind === 'command').length * hosts
  const expected = [all, changes, 0, all - changes].map((count) => count || '-').join(' ')
  // The last row is the grand total, or the only operation if there is just one.
  const rows = output.match(/(?: +(?:\d+|-)){4} *$/gm)
  if (rows?.at(-1)?.trim().replace(/ +/g, ' ') !== expected)
    throw new Error(`expected the totals ${expected} from pyinfra:\n${output.slice(-3000)}`)
}
