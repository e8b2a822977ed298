import { ModuleFailure, z } from 'tsplay'
import { bool, hostList, refusal, seconds, text, withCode } from 'tsplay/kit'
import { readinessOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import { list, onFailure } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor, defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import type { Client } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'

async function silentNodes(client: Client, names: readonly string[]): Promise<string[]> {
  const nodes = await list(client, 'nodes', { fields: ['status.conditions'] })
  const reporting = nodes.filter((node) => ['True', 'False'].includes(readinessOf(node) ?? ''))
  return [...new Set(names).difference(new Set(reporting.map(({ metadata }) => metadata.name)))]
}

export const kubeSilentNodes = defineReader({
  name: 'kube_silent_nodes',
  doc: {
    summary: 'Wait until nodes have stopped reporting',
    description:
      'Runs on a server, also in check mode. Returns `silent`: the nodes that are absent, or whose status is unknown. Changes nothing.',
    examples: ['- kube_silent_nodes: { nodes: [agent-1], kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args: z.strictObject({
    nodes: z.array(text).describe('The names of the nodes.'),
    required: bool.default(false).describe('Fail if one of them may still report.'),
    kubectl,
    timeout: seconds.default(90).describe('Time limit, in seconds.'),
  }),
  async probe(host, args) {
    const reportingOf = (silent: readonly string[]) => args.nodes.filter((name) => !silent.includes(name))
    const silent = await poll(
      host,
      { wait_timeout: args.timeout, wait_sleep: 2 },
      // A failed request shows no node as silent.
      () => silentNodes(clientFor(host, args), args.nodes).catch(onFailure((): string[] => [])),
      (found) => reportingOf(found).length === 0,
    )
    const reporting = reportingOf(silent)
    if (!args.required || reporting.length === 0) return { silent }
    const cause = `the node ${hostList(reporting)} may work again on another machine, so it was not replaced`
    throw new ModuleFailure(withCode('namesake', refusal(cause, { text: 'Plan again', repeat: true })))
  },
})
