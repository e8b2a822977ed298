import { hostList } from 'tsplay/kit'
import { isOlder, oldestFirst } from '../../cluster/releases.js'
import {
  type Case,
  type Diagnosis,
  hostsByText,
  kubectlOf,
  manual,
  namesOf,
  onHosts,
  type Patient,
  playbook,
} from './types.js'

const isSkipped = ({ node }: Patient): boolean => Boolean(node?.lacks)

function lacksOf({ node, installed, wanted: pinned }: Patient, { hosts }: Case): string[] {
  // An inventory with a channel names no version.
  const ofServers = hosts.flatMap((host) => (host.server && !isSkipped(host) ? (host.installed ?? []) : []))
  const wanted = pinned ?? oldestFirst(ofServers)[0]
  return [
    ...(installed && wanted && isOlder(installed, wanted)
      ? [`the upgrade from ${installed} to ${wanted}`]
      : []),
    ...(node!.lacks === 'nodes' ? ['the firewall rules for the nodes that have joined'] : []),
    'the inventory changes since that run',
  ]
}

/** Finds the nodes that are back after a run with --skip-unreachable. */
export function skippedNodes(state: Case): Diagnosis[] {
  const skipped = state.hosts.filter(isSkipped)
  if (skipped.length === 0) return []
  return [
    {
      cause: 'skipped',
      hosts: namesOf(skipped),
      summary: `a run has skipped ${hostList(namesOf(skipped))}`,
      evidence: skipped.map((host) => `${host.host} lacks ${lacksOf(host, state).join('; ')}`),
      steps: [playbook(state, 'Apply the inventory', 'cluster')],
      otherwise: [],
    },
  ]
}

export function cordons(state: Case): Diagnosis[] {
  const cordoned = state.hosts.filter(({ node }) => node?.cordoned)
  if (cordoned.length === 0) return []
  const byHand = cordoned.filter(({ node }) => node!.cordonedFor === null)
  // cluster.yaml leaves a node alone that may still have to reboot.
  const rebooting = cordoned.filter(({ node }) => node!.cordonedFor === 'reboot')
  const reboot = { cluster_named_nodes: namesOf(rebooting).join(','), drain: true }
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
        ...(rebooting.length > 0
          ? [
              playbook(
                state,
                'Repeat the interrupted reboot or patch, or reboot only these nodes',
                'reboot',
                reboot,
              ),
            ]
          : []),
        ...(byHand.length + rebooting.length < cordoned.length
          ? [playbook(state, 'Repeat the interrupted command, or uncordon its nodes', 'cluster')]
          : []),
        ...(byHand.length > 0
          ? [
              onHosts(
                'Uncordon, if the maintenance is over',
                [state.answered!],
                `${kubectlOf(state)} uncordon ${byHand.map(({ name }) => name).join(' ')}`,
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
  const catchesUp = (host: Patient): boolean => isSkipped(host) && isOlder(host.installed!, host.wanted!)
  const differing = known.filter((host) => host.installed !== host.wanted && !catchesUp(host))
  if (differing.length === 0) return []
  const newest = oldestFirst(known.map(({ installed }) => installed!)).at(-1)!
  const isAhead = differing.some(({ installed, wanted }) => isOlder(wanted!, installed!))
  const isMixed = known.some(({ installed }) => installed !== newest)
  const needsUpgrade = !isAhead || isMixed
  const difference = `the version of ${hostList(namesOf(differing))} is ${isAhead ? 'newer' : 'older'} than that of the inventory`
  return [
    {
      cause: 'release',
      hosts: namesOf(differing),
      summary: isMixed ? `the upgrade is unfinished: ${difference}` : difference,
      evidence: [
        ...hostsByText(differing, ({ installed, wanted }) => `has ${installed}, the inventory ${wanted}`),
      ].map(([text, hosts]) => `${hostList(hosts)} ${text}`),
      steps: [
        ...(isAhead ? [manual(`Set ${state.distribution}_version: ${newest} in the inventory`)] : []),
        ...(needsUpgrade ? [playbook(state, 'Upgrade the older nodes', 'upgrade')] : []),
      ],
      otherwise: [],
    },
  ]
}
