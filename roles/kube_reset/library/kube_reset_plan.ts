import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, name, text } from 'tsplay/kit'
import { answersArgument, hostsArgument } from 'tsplay/roles/kube_cluster/lib/cluster-args.js'
import { joinedAs } from 'tsplay/roles/kube_cluster/lib/host-match.js'
import { volumesArgument } from 'tsplay/roles/kube_volumes/lib/loss.js'
import { limitProblem } from '../lib/guard.js'
import { volumeLines } from '../lib/volumes.js'

export const kubeResetPlanModule = defineControl({
  name: 'kube_reset_plan',
  doc: {
    summary: 'Check a reset, and name the volumes that it deletes',
    description:
      'Returns `lines`. Fails if the remaining nodes need the hosts, or if a host belongs to another cluster. Changes nothing.',
    examples: [
      '- kube_reset_plan: { answers: "<%= kube_answers %>", hosts: "<%= kube_inventory_hosts %>", wiped: { agent-1: [] } }',
    ],
  },
  args: z.strictObject({
    answers: answersArgument,
    hosts: hostsArgument,
    wiped: z
      .record(z.string(), z.array(text))
      .describe('The hosts to reset, each with its volume directories.'),
    foreign: z.array(name).default([]).describe('Hosts of a cluster that has no server in the inventory.'),
    volumes: volumesArgument
      .unwrap()
      .optional()
      .describe('The volumes of the cluster, if they could be read.'),
    external_database: bool.default(false).describe('Whether the cluster uses an external database.'),
    force: bool.default(false).describe('Only name the problems.'),
  }),
  readOnly: true,
  run({ answers, hosts, wiped, foreign, volumes, external_database: externalDatabase, force }) {
    const byHost = new Map(answers.map((answer) => [answer.host, answer]))
    const problems = [
      limitProblem({ hosts, wiped: Object.keys(wiped), answers: byHost, externalDatabase }),
      foreign.length > 0 &&
        `${foreign.join(', ')}: a node of another cluster answers at this address. Correct the inventory`,
    ].filter((problem) => typeof problem === 'string')
    if (problems.length > 0 && !force)
      throw new ModuleFailure(
        `${problems.join('. ')}. -e force=true resets the hosts anyway. Nothing was changed`,
      )
    const wipedHosts = hosts
      .filter((host) => Object.hasOwn(wiped, host.name))
      .map((host) => ({
        name: host.name,
        node: host.identity ? joinedAs(host) : host.name.toLowerCase(),
        directories: wiped[host.name]!,
      }))
    return {
      fields: { lines: [...volumeLines(wipedHosts, volumes), ...problems.map((text) => `forced: ${text}`)] },
    }
  },
})
