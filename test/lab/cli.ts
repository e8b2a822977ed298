import { spawnSync } from 'node:child_process'
import { parseArgs } from 'node:util'
import { isRunning } from './host.js'
import { debianOf } from './image.js'
import {
  hostOf,
  type Lab,
  LabError,
  type LabSize,
  labDown,
  labUp,
  openLab,
  sshArguments,
  stateOf,
} from './lab.js'
import { labDir } from './paths.js'

const USAGE = `usage: npm run lab -- COMMAND
  up [--nodes N] [--servers N] [--busybox N] [--debian 11|12|13] [--k3s FOLDER|VERSION|stand-in | --kubeadm] [--vm | --kvm]
                        bring hosts up (default: 3 servers, 2 agents); running ones stay
                        --vm: the agents are emulated virtual machines; --kvm: they use KVM
  down                  take everything down; the image is kept
  status                the hosts, and which of them run
  fresh HOST [--debian 11|12|13]
                        as new: what it wrote is deleted
  cut HOST              pull the plug; it stays down
  boot HOST             boot it again
  ssh HOST [CMD...]     log in, or run a command`

const log = (line: string): void => console.error(`lab: ${line}`)

const parseCount = (value: string | undefined, option: string): number | undefined => {
  if (value === undefined || /^\d+$/.test(value)) return value === undefined ? undefined : Number(value)
  throw new LabError(`--${option} takes a whole number, not ${value}`)
}

const parseUpOptions = (args: string[]): LabSize => {
  const text = { type: 'string' } as const
  const { values } = parseArgs({
    args,
    options: {
      nodes: text,
      servers: text,
      busybox: text,
      k3s: text,
      debian: text,
      kubeadm: { type: 'boolean' },
      vm: { type: 'boolean' },
      kvm: { type: 'boolean' },
    },
  })
  return {
    nodes: parseCount(values.nodes, 'nodes'),
    servers: parseCount(values.servers, 'servers'),
    busybox: parseCount(values.busybox, 'busybox'),
    k3s: values.k3s,
    kubeadm: values.kubeadm,
    vm: values.kvm ? 'kvm' : values.vm ? 'emulated' : undefined,
    debian: values.debian === undefined ? undefined : debianOf(values.debian),
  }
}

const up = async (args: string[]): Promise<number> => {
  const startedAt = performance.now()
  const lab = await labUp(parseUpOptions(args), log)
  log(`${lab.hosts.length} hosts answer after ${((performance.now() - startedAt) / 1000).toFixed(1)} s`)
  log(`inventory: ${lab.inventoryPath}`)
  return 0
}

const down = async (): Promise<number> => {
  log((await labDown()) ? 'down; nothing of it runs any more' : `no lab in ${labDir()}: nothing to take down`)
  return 0
}

const status = (): number => {
  const state = stateOf(labDir())
  console.log(`${labDir()}  bridge ${state.bridge}  subnet ${state.subnet}.0/24`)
  for (const host of state.hosts) {
    const row = [host.name.padEnd(10), host.kind.padEnd(8), host.address.padEnd(15)]
    console.log(`${row.join('  ')}  ${isRunning(host) ? 'running' : 'down'}`)
  }
  return 0
}

const ssh = ([name = '', ...command]: string[]): number => {
  const args = sshArguments(labDir(), hostOf(labDir(), name))
  const { status: code } = spawnSync('ssh', [...args, ...command], { stdio: 'inherit' })
  return code ?? 255
}

const onHost = async (
  action: (lab: Lab, name: string) => Promise<void>,
  [name, ...rest]: string[],
): Promise<number> => {
  if (!name || rest.length > 0) throw new LabError(`give one host\n${USAGE}`)
  await action(openLab(), name)
  return 0
}

const fresh = async (args: string[]): Promise<number> => {
  const { values, positionals } = parseArgs({
    args,
    options: { debian: { type: 'string' } },
    allowPositionals: true,
  })
  const debian = values.debian === undefined ? undefined : debianOf(values.debian)
  return onHost((lab, name) => lab.fresh(name, debian), positionals)
}

const main = async ([command = '', ...args]: string[]): Promise<number> => {
  switch (command) {
    case 'up':
      return up(args)
    case 'down':
      return down()
    case 'status':
      return status()
    case 'ssh':
      return ssh(args)
    case 'fresh':
      return fresh(args)
    case 'cut':
      return onHost((lab, name) => lab.cut(name), args)
    case 'boot':
      return onHost((lab, name) => lab.boot(name), args)
    default:
      throw new LabError(command ? `no command ${command}\n${USAGE}` : USAGE)
  }
}

try {
  process.exitCode = await main(process.argv.slice(2))
} catch (cause) {
  // LabError and parseArgs messages are self-explanatory. Any other error is a bug in the lab, so print its stack.
  const isExpected =
    cause instanceof LabError || (cause as { code?: string }).code?.startsWith('ERR_PARSE_ARGS')
  console.error(`lab: ${isExpected ? (cause as Error).message : (cause as Error).stack}`)
  process.exitCode = 1
}
