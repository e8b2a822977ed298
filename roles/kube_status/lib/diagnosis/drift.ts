import { hostList } from 'tsplay/kit'
import { cordonLabel } from 'tsplay/roles/kube_cluster/lib/marks.js'
import { isOlder, oldestFirst } from 'tsplay/roles/kube_cluster/lib/releases.js'
import { type Case, type Diagnosis, kubectlOf, manual, namesOf, onHosts, playbook } from './types.js'

export function cordons(state: Case): Diagnosis[] {
  const cordoned = state.hosts.filter(({ node }) => node?.cordoned)
  if (cordoned.length === 0) return []
  const kubectl = kubectlOf(state)
  // cluster.yaml leaves a node alone that may still have to reboot.
  const byHand = cordoned.filter(({ node }) => [null, 'reboot'].includes(node!.cordonedFor))
  const names = byHand.map(({ name }) => name).join(' ')
  const unlabel = byHand.some(({ node }) => node!.cordonedFor !== null)
    ? ` && ${kubectl} label node ${names} ${cordonLabel}-`
    : ''
  return [
    {
      cause: 'cordoned',
      hosts: namesOf(cordoned),
      summary: `no pods are scheduled on ${hostList(namesOf(cordoned))}`,
      evidence: cordoned.map(
        ({ host, node }) =>
          `${host}: cordoned ${node!.cordonedFor === null ? 'outside tsplay' : `by a run of tsplay that has not finished (${node!.cordonedFor})`}`,
      ),
      steps: [
        ...(byHand.length < cordoned.length
          ? [playbook(state, 'Repeat the interrupted command, or uncordon its nodes', 'cluster')]
          : []),
        ...(byHand.length > 0
          ? [
              onHosts(
                'Uncordon, if the maintenance is over',
                [state.answered!],
                `${kubectl} uncordon ${names}${unlabel}`,
              ),
            ]
          : []),
      ],
      otherwise: [],
    },
  ]
}

/** A node cannot go back, so the inventory follows the newest node. */
export function releases(state: Case): Diagnosis[] {
  const known = state.hosts.filter(({ installed, wanted }) => installed && wanted)
  const differing = known.filter(({ installed, wanted }) => installed !== wanted)
  if (differing.length === 0) return []
  const newest = oldestFirst(known.map(({ installed }) => installed!)).at(-1)!
  const isAhead = differing.some(({ installed, wanted }) => isOlder(wanted!, installed!))
  const needsUpgrade = !isAhead || known.some(({ installed }) => installed !== newest)
  return [
    {
      cause: 'release',
      hosts: namesOf(differing),
      summary: `the version of ${hostList(namesOf(differing))} is ${isAhead ? 'newer' : 'older'} than that of the inventory`,
      evidence: differing.map(
        ({ host, installed, wanted }) => `${host} has ${installed}, the inventory ${wanted}`,
      ),
      steps: [
        ...(isAhead ? [manual(`Set ${state.distribution}_version: ${newest} in the inventory`)] : []),
        ...(needsUpgrade ? [playbook(state, 'Upgrade the older nodes', 'upgrade')] : []),
      ],
      otherwise: [],
    },
  ]
}
