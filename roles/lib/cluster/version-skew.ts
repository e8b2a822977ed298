import { commandText, hostList, type Reason, wrongSetting } from 'tsplay/kit'
import { isOlder, minorOf, oldestFirst, type Release } from './releases.js'

/** A node, with its releases before and after the change. */
export interface NodeRelease {
  readonly name: string
  /** The current release, or null if the host is not a node yet. */
  readonly from: Release | null
  readonly to: Release
}

const placeOf = ({ name, to }: NodeRelease) => ({
  setting: `${to.includes('+') ? 'k3s' : 'kubeadm'}_version`,
  path: [to],
  host: name,
})

/** Returns one problem for each release to which nodes would go back, as when the inventory lacks the version of an upgrade. */
export function downgradeProblems(nodes: readonly NodeRelease[]): Reason[] {
  const ahead = nodes.filter(({ from, to }) => from !== null && isOlder(to, from))
  return [...new Set(ahead.map(({ to }) => to))].map((to) => {
    const same = ahead.filter((node) => node.to === to)
    const running = oldestFirst([...new Set(same.map(({ from }) => from!))])
    const place = placeOf(same[0]!)
    const names = hostList(
      same.map(({ name }) => name),
      { noun: 'node' },
    )
    return wrongSetting(
      place,
      `${names} ${same.length > 1 ? 'run' : 'runs'} ${running.join(' or ')} and cannot go back to ${to}`,
      { text: 'Set in the inventory', lines: [`${place.setting}: ${running.at(-1)}`] },
      `To undo an upgrade, run ${commandText('restore')} with a backup from before it`,
    )
  })
}

/** Returns a node's violations of the version skew policy: https://docs.k3s.io/upgrades#version-skew-policy */
export function skewProblems(
  node: NodeRelease & { readonly server: boolean },
  servers: readonly NodeRelease[],
): Reason[] {
  const { name, from, to, server } = node
  const others = servers.filter((other) => other.name !== name)
  const problems: Reason[] = []
  const place = placeOf(node)
  const { setting } = place
  if (server && from !== null && minorOf(to) - minorOf(from) > 1)
    problems.push(
      wrongSetting(
        place,
        `${name} runs ${from} and would skip a minor version on its way to ${to}`,
        `Upgrade to v1.${minorOf(from) + 1} first`,
      ),
    )
  if (server)
    for (const other of others.filter((each) => Math.abs(minorOf(to) - minorOf(each.to)) > 1))
      problems.push(
        wrongSetting(
          place,
          `${name} would run ${to} and ${other.name} ${other.to}: servers must not differ by more than one minor version`,
          `Set one ${setting} for all servers`,
        ),
      )
  else
    for (const other of others) {
      if (isOlder(other.to, to))
        problems.push(
          wrongSetting(
            place,
            `${name} would run ${to}, newer than ${other.to} of server ${other.name}`,
            'Upgrade the servers first',
          ),
        )
      if (minorOf(other.to) - minorOf(to) > 3)
        problems.push(
          wrongSetting(
            place,
            `${name} would run ${to}, more than three minor versions older than ${other.to} of server ${other.name}`,
            `Raise ${setting} of that host`,
          ),
        )
    }
  return problems
}
