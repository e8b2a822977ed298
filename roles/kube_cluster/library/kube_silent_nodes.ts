import { setTimeout } from 'node:timers/promises'
import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, hostList, outputLines, refusal, seconds, shellScript, text, withCode } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z.strictObject({
  nodes: z.array(text).describe('The names of the nodes.'),
  required: bool.default(false).describe('Fail if one of them may still report.'),
  kubectl,
  timeout: seconds.default(90).describe('Time limit, in seconds.'),
})

const columns =
  '{range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}'

const script = shellScript(
  'kube-silent-nodes',
  'probe',
  ['kubectl', 'columns', 'limit'],
  `${kubectlFunction}kube get nodes "--request-timeout=$limit" -o "jsonpath=$columns" 2>/dev/null && echo complete
exit 0`,
)

/** A failed request shows no node as silent. */
async function silentNodes(host: ProbeHost, given: z.output<typeof args>): Promise<string[]> {
  const lines = outputLines(
    (
      await host.query(
        script({ kubectl: kubectlLine(given.kubectl), columns, limit: `${Math.ceil(given.timeout)}s` }),
      )
    ).stdout,
  )
  const reports = (name: string): boolean => lines.includes(`${name} True`) || lines.includes(`${name} False`)
  return lines.at(-1) === 'complete' ? given.nodes.filter((name) => !reports(name)) : []
}

export const kubeSilentNodes = defineModule({
  name: 'kube_silent_nodes',
  doc: {
    summary: 'Wait until nodes have stopped reporting',
    description:
      'Runs on a server, also in check mode. Returns `silent`: the nodes that are absent, or whose status is unknown. Changes nothing.',
    examples: ['- kube_silent_nodes: { nodes: [agent-1], kubectl: <%= kube_kubectl %> }\n  register: found'],
  },
  args,
  async probe(host, given) {
    const end = Date.now() + given.timeout * 1000
    let silent = await silentNodes(host, given)
    while (silent.length < given.nodes.length && Date.now() < end) {
      await setTimeout(Math.min(2000, end - Date.now()))
      silent = await silentNodes(host, given)
    }
    const reporting = given.nodes.filter((name) => !silent.includes(name))
    if (!given.required || reporting.length === 0) return { silent }
    const cause = `the node ${hostList(reporting)} may work again on another machine, so it was not replaced`
    throw new ModuleFailure(withCode('namesake', refusal(cause, { text: 'Plan again', repeat: true })))
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
