import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, name } from 'tsplay/kit'
import {
  answersArgument,
  errorsArgument,
  hostsArgument,
  viewOf,
} from 'tsplay/roles/kube_cluster/lib/cluster-args.js'
import { describeVolume, volumesArgument } from 'tsplay/roles/kube_volumes/lib/loss.js'
import { planRemoval } from '../lib/removal.js'

export const kubeRemovalPlanModule = defineControl({
  name: 'kube_removal_plan',
  doc: {
    summary: 'Plan the removal of nodes from a cluster',
    description:
      'Returns `leave` (the nodes to remove, in order), `api_host` (the server to use), `nodes` (all nodes) and `lost` (volumes). ' +
      'Fails if a node is unknown, if no server would remain, if etcd would lose its majority, or if a volume would be lost. Changes nothing.',
    examples: [
      '- kube_removal_plan: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", names: [agent-3] }\n  register: removal',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    errors: errorsArgument,
    hosts: hostsArgument,
    names: z.array(name).describe('Nodes to remove: names of nodes or of hosts.'),
    force: bool
      .default(false)
      .describe('Remove the nodes even if the next failure would then stop the cluster.'),
    idle: z.array(name).default([]).describe('Hosts without a node that are wiped too.'),
    volumes: volumesArgument,
    discard: bool.default(false).describe('Accept the loss of volumes.'),
    before_joins: bool
      .default(false)
      .describe('Ignore zonal disks, because nodes that can attach them may still join.'),
  }),
  readOnly: true,
  run({ answers, before_joins: beforeJoins, ...request }) {
    const view = viewOf(answers, request.hosts)
    const volumes = request.volumes.filter(({ kind }) => !beforeJoins || kind !== 'zone')
    const found = planRemoval({ ...view, ...request, volumes })
    if ('problem' in found) throw new ModuleFailure(`${found.problem}. Nothing was changed`)
    const { apiHost, leave, stopFirst } = found.plan
    const lost = found.plan.lost.map(describeVolume)
    return {
      fields: { api_host: apiHost, leave, stop_first: stopFirst, lost, ...view },
      ...(lost.length > 0 && { says: [`these volumes are lost: ${lost.join(', ')}`] }),
    }
  },
})
