import { commandText, type Reason, wrongSetting } from 'tsplay/kit'
import { isOlder, minorOf, type Release } from './releases.js'

/** A node, with its releases before and after the change. */
export interface NodeRelease {
  readonly name: string
  /** The current release, or null if the host is not a node yet. */
  readonly from: Release | null
  readonly to: Release
}

/** Returns a node's violations of the version skew policy: https://docs.k3s.io/upgrades#version-skew-policy */
export function skewProblems(
  node: NodeRelease & { readonly server: boolean },
  servers: readonly NodeRelease[],
): Reason[] {
  const { name, from, to, server } = node
  const others = servers.filter((other) => other.name !== name)
  const problems: Reason[] = []
  const setting = `${to.includes('+') ? 'k3s' : 'kubeadm'}_version`
  const place = { setting, path: [to], host: name }
  if (from !== null && isOlder(to, from))
    problems.push(
      wrongSetting(
        place,
        `${name} runs ${from} and cannot go back to ${to}`,
        { text: 'Set in the inventory', lines: [`${setting}: ${from}`] },
        `To undo an upgrade, run ${commandText('restore')} with a backup from before it`,
      ),
    )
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
