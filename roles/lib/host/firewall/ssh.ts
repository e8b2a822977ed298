/** How a host is reached over SSH, as the host itself sees it. */
export interface SshAccess {
  /** The source and the destination address of this run's connection, or null if the run does not use SSH. */
  readonly session: { readonly client: string; readonly server: string } | null
  /** The ports that a new firewall must admit. */
  readonly needed: readonly number[]
  /** All ports of SSH. No rule for the cluster may open them. */
  readonly ports: readonly number[]
}

const unique = (ports: readonly number[]): number[] => [...new Set(ports)].sort((a, b) => a - b)
const plainAddress = (address: string): string => address.replace(/^::ffff:(?=\d+\.)|%.*$/g, '')

/**
 * Reads the output of access.sh. The port of the inventory is only the last resort: an ssh_config, a forwarded port or a
 * jump host can lead to another one.
 */
export function sshAccess(lines: readonly string[], inventoryPort: number): SshAccess {
  const listening = lines.flatMap((line) => /^listenaddress \S+:(\d+)/.exec(line)?.[1] ?? []).map(Number)
  const [, client, server = '', port] =
    lines.map((line) => /^session (\S+) \d+ (\S+) (\d+)$/.exec(line)).find((found) => found !== null) ?? []
  // Without a TCP connection, such as behind `sshd -i`, sshd reports the address UNKNOWN.
  if (client === undefined || server === 'UNKNOWN') {
    const ports = unique(listening.length > 0 ? listening : [inventoryPort])
    return { session: null, needed: ports, ports }
  }
  const session = { client: plainAddress(client), server: plainAddress(server) }
  const ports = unique([Number(port), ...listening])
  // A session from the host itself has come through a tunnel, which may end at another port of sshd.
  const isTunnel = session.client === session.server || /^(127\.|::1$)/.test(session.server)
  return { session, needed: isTunnel ? ports : [Number(port)], ports }
}

/** Splits a range such as `1-65535` into the ranges that remain without some ports. */
export function rangesWithout(range: string, ports: readonly number[]): string[] {
  const [first = 0, last = first] = range.split('-').map(Number)
  const gaps = unique(ports).filter((port) => port >= first && port <= last)
  return [first - 1, ...gaps].flatMap((gap, at) => {
    const [from, to] = [gap + 1, (gaps[at] ?? last + 1) - 1]
    return from > to ? [] : [from === to ? `${from}` : `${from}-${to}`]
  })
}

/** Removes the ports of SSH from a TCP range such as `30000-32767/tcp`. A single port stays: the inventory has named it. */
export const withoutSsh = (port: string, sshPorts: readonly number[]): string[] =>
  /^\d+-\d+\/tcp$/.test(port)
    ? rangesWithout(port.slice(0, -'/tcp'.length), sshPorts).map((range) => `${range}/tcp`)
    : [port]
