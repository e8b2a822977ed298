import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { LabError } from './errors.js'
import { withLock } from './lock.js'
import { labNames, MACHINE_DIR } from './paths.js'
import { run, runOrThrow } from './run.js'
import { nameServers } from './seed.js'
import { type LabState, readState, writeAtomically, writeState } from './state.js'
import { chooseSubnet, freeClusterRanges, takenRanges } from './subnet.js'
import { raiseSysctls, restoreSysctls } from './sysctl.js'

const LABS = join(MACHINE_DIR, 'labs')

const linkExists = (name: string): boolean => existsSync(`/sys/class/net/${name}`)

const macOf = (link: string): string => readFileSync(`/sys/class/net/${link}/address`, 'utf8').trim()

/** @throws LabError if an interface with the bridge's name exists but the lab did not create it. */
export const refuseForeignBridge = (dir: string, state: LabState | undefined): void => {
  const { bridge } = labNames(dir)
  if (!linkExists(bridge) || (state && macOf(bridge) === state.mac)) return
  const why = state ? 'its address is not the one recorded' : 'there is no record of it'
  throw new LabError(
    `bridge ${bridge} was not made by the lab in ${dir} (${why}): ` +
      `nothing was touched; \`ip link delete ${bridge}\` if it is nobody's, or use another TSPLAY_LAB_DIR`,
  )
}

const rulesOf = (bridge: string, subnet: string, rejected: string[]): LabState['rules'] => {
  const mark = ['-m', 'comment', '--comment', `tsplay-lab ${bridge}`]
  const all = `${subnet}.0/24`
  return [
    { table: 'nat', chain: 'POSTROUTING', rule: ['-s', all, '!', '-d', all, ...mark, '-j', 'MASQUERADE'] },
    { table: 'filter', chain: 'FORWARD', rule: ['-i', bridge, ...mark, '-j', 'ACCEPT'] },
    { table: 'filter', chain: 'FORWARD', rule: ['-o', bridge, ...mark, '-j', 'ACCEPT'] },
    // A node that lacks its own rules or routes sends the packets of its cluster to the default gateway.
    ...rejected.map((range) => ({
      table: 'filter',
      chain: 'FORWARD',
      rule: ['-i', bridge, '!', '-o', bridge, '-d', range, ...mark, '-j', 'REJECT'],
    })),
  ]
}

const withMachineLock = <T>(work: () => Promise<T>): Promise<T> =>
  withLock(join(MACHINE_DIR, 'lock'), 60_000, work)

/** Reserves an unused subnet, then writes and returns the initial state of a lab with no hosts. */
export const reserveSubnet = (dir: string): Promise<LabState> =>
  withMachineLock(async () => {
    const { bridge, mac, seed } = labNames(dir)
    const inUse = (await runOrThrow('ip', ['-4', '-o', 'addr'])) + (await runOrThrow('ip', ['-4', 'route']))
    // With three digits, addresses have the same length in every lab, which the transcripts need.
    const subnet = chooseSubnet(100 + (seed % 100), takenRanges(inUse + otherSubnets(bridge)))
    const state = {
      version: 1 as const,
      bridge,
      mac,
      subnet,
      rules: rulesOf(bridge, subnet, freeClusterRanges(takenRanges(inUse + nameServers().join(' ')))),
      hosts: [],
    }
    writeState(dir, state)
    writeAtomically(join(LABS, bridge), `${subnet}.0/24 ${dir}\n`)
    return state
  })

/** Returns the subnets reserved by other labs, even if their bridges do not exist yet. Deletes stale reservations. */
const otherSubnets = (bridge: string): string => {
  if (!existsSync(LABS)) return ''
  const lines = readdirSync(LABS)
    .filter((name) => name !== bridge)
    .map((name) => {
      const line = readFileSync(join(LABS, name), 'utf8')
      const isStale = !existsSync(join(line.trim().split(' ')[1] ?? '', 'state.json'))
      if (isStale) rmSync(join(LABS, name))
      return isStale ? '' : (line.split(' ')[0] ?? '')
    })
  return `\n${lines.join('\n')}`
}

/** Sets up the lab's bridge, forwarding and iptables rules, skipping those that exist. */
export const networkUp = async (dir: string, state: LabState): Promise<void> => {
  const { bridge, mac, subnet } = state
  await withMachineLock(async () => {
    writeAtomically(join(LABS, bridge), `${subnet}.0/24 ${dir}\n`)
    raiseSysctls()
  })
  if (!linkExists(bridge))
    await runOrThrow('ip', ['link', 'add', 'name', bridge, 'address', mac, 'type', 'bridge'])
  await runOrThrow('ip', ['address', 'replace', `${subnet}.1/24`, 'dev', bridge])
  await runOrThrow('ip', ['link', 'set', bridge, 'up'])
  for (const { table, chain, rule } of state.rules) {
    const present = await run('iptables', ['-w', '-t', table, '-C', chain, ...rule])
    if (present.code !== 0) await runOrThrow('iptables', ['-w', '-t', table, '-I', chain, ...rule])
  }
}

/** Adds a rule for the packets from the lab's bridge, until the lab is taken down. Returns a function that removes it. */
export const filterTraffic = async (
  dir: string,
  state: LabState,
  ...words: string[]
): Promise<() => Promise<void>> => {
  const rule = ['-i', state.bridge, '-m', 'comment', '--comment', `tsplay-lab ${state.bridge}`, ...words]
  const filtered = { ...state, rules: [...state.rules, { table: 'filter', chain: 'FORWARD', rule }] }
  writeState(dir, filtered)
  await networkUp(dir, filtered)
  return async () => {
    await removeRule('filter', 'FORWARD', rule)
    writeState(dir, { ...readState(dir)!, rules: state.rules })
  }
}

/** Restricts the hosts to reaching each other and the controller, until the lab is taken down. */
export const isolateNetwork = async (dir: string, state: LabState): Promise<void> => {
  await filterTraffic(dir, state, '!', '-o', state.bridge, '-j', 'REJECT')
}

/** Returns the name of a host's interface on the controller. The prefix is the one that systemd-nspawn uses. */
export const linkOf = (machine: string): string => `vb-${machine}`

/** Creates the interface of a virtual machine and adds it to the bridge. */
export const addTap = async (machine: string, bridge: string): Promise<void> => {
  await runOrThrow('ip', ['tuntap', 'add', 'name', linkOf(machine), 'mode', 'tap'])
  await runOrThrow('ip', ['link', 'set', linkOf(machine), 'master', bridge, 'up'])
}

/** Removes a host's interface if it still exists. The network namespace of a killed host can linger briefly. */
export const removeLink = async (machine: string): Promise<void> => {
  if (linkExists(linkOf(machine))) await run('ip', ['link', 'delete', linkOf(machine)])
}

/** Removes the lab's rules and bridge. The last lab on the machine also restores the sysctls. */
export const networkDown = async (state: LabState): Promise<void> => {
  for (const { table, chain, rule } of state.rules) await removeRule(table, chain, rule)
  if (linkExists(state.bridge)) await runOrThrow('ip', ['link', 'delete', state.bridge])
  await withMachineLock(async () => {
    rmSync(join(LABS, state.bridge), { force: true })
    const others = existsSync(LABS) && otherSubnets(state.bridge).trim() !== ''
    if (!others) restoreSysctls()
  })
  for (const folder of [LABS, MACHINE_DIR]) removeIfEmpty(folder)
}

const removeRule = async (table: string, chain: string, rule: string[]): Promise<void> => {
  const tableArgs = ['-w', '-t', table]
  while ((await run('iptables', [...tableArgs, '-C', chain, ...rule])).code === 0) {
    await runOrThrow('iptables', [...tableArgs, '-D', chain, ...rule])
  }
}

const removeIfEmpty = (dir: string): void => {
  try {
    rmdirSync(dir)
  } catch {
    // Another lab still uses the directory.
  }
}
