import { defineControl, z } from 'tsplay'
import { seconds, text } from 'tsplay/kit'
import { portsArgument, portsText } from 'tsplay/roles/lib/cluster/ports.js'
import type { Lists, Node } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'
import type { Answer } from 'tsplay/roles/lib/status/verify/kubelets.js'
import {
  isNodeCheck,
  kubeletQuestions,
  nodeProblems,
  successLines,
} from 'tsplay/roles/lib/status/verify/node-checks.js'
import {
  clientObjects,
  type NetworkCheck,
  nodeObjects,
  serverObjects,
  verifyChecks,
} from 'tsplay/roles/lib/status/verify/objects.js'
import { isRunning, planProbes, sortNodes } from 'tsplay/roles/lib/status/verify/probes.js'
import {
  hasEnded,
  probeProblems,
  startProblems,
  untestedChecksMessage,
} from 'tsplay/roles/lib/status/verify/report.js'

const args = z.strictObject({
  stage: z
    .enum(['servers', 'clients', 'result'])
    .describe(
      'The step: `servers` (pods that answer requests), `clients` (pods that send requests) or `result`.',
    ),
  namespace: text.describe('Namespace of the test.'),
  image: text.describe('Container image with a shell, `wget`, `httpd` and `dd`.'),
  checks: z.array(z.enum(verifyChecks)).describe('What to test.'),
  domain: text.default('cluster.local').describe('`cluster-domain`'),
  ports: portsArgument.describe(portsText),
  nodes: typed<readonly Node[]>('All nodes, from `kube_list`.'),
  found: typed<Lists & { answers?: readonly Answer[] }>('The last result of `kube_verify_pods`.').default({}),
  runtimes: z
    .record(z.string(), z.string())
    .default({})
    .describe('The cgroup driver of the container runtime, by node.'),
  timeout: seconds.default(5).describe('Time limit of each request between pods, in seconds.'),
})

export const kubeVerifyModule = defineControl({
  name: 'kube_verify',
  doc: {
    summary: 'Plan a test of the nodes of a cluster and of their network, and evaluate it',
    description:
      'Returns `objects`, which must be created next, `questions` for the kubelets, and `problems` and `lines`, lists of texts. The role `kube_verify` runs the test. Changes nothing.',
    examples: [
      '- kube_verify:\n    stage: servers\n    namespace: verify\n    image: busybox\n    checks: [pods]\n    ports: <%= kube_ports %>\n    nodes: <%= found.nodes %>\n  register: plan',
    ],
  },
  args,
  readOnly: true,
  run({ stage, checks, domain, ports, nodes, runtimes, ...given }) {
    const setup = { namespace: given.namespace, image: given.image }
    const { pods = [], services = [], answers = [] } = given.found
    const podsOfApp = (app: string) => pods.filter(({ metadata }) => metadata.labels?.app === app)
    const { ready, notReady } = sortNodes(nodes)
    if (stage === 'servers')
      return { fields: { objects: serverObjects(setup, ready), questions: [], problems: [] } }

    const service = services[0]!
    const servers = podsOfApp('server')
    const network = checks.filter((check): check is NetworkCheck => !isNodeCheck(check))
    const probes = planProbes(network, { nodes, pods: servers, service, domain })
    const probedNodes = [...probes.keys()]
    if (stage === 'clients') {
      const objects = [
        ...clientObjects(setup, probes, Math.ceil(given.timeout)),
        ...nodeObjects(setup, checks, probedNodes),
      ]
      return {
        fields: { objects, questions: kubeletQuestions(checks, servers.filter(isRunning)), problems: [] },
      }
    }

    const clients = podsOfApp('client')
    const found = { answers, pods, runtimes }
    const problems = [
      ...notReady.map((node) => `${node} is not Ready`),
      ...startProblems(servers),
      ...probeProblems(clients, probes, ports.pod_ports),
      ...nodeProblems(checks.filter(isNodeCheck), probedNodes, found),
      ...(clients.some(hasEnded) ? [] : [untestedChecksMessage(checks)]),
    ]
    return {
      fields: { objects: [], questions: [], problems, lines: successLines(checks, probedNodes, found) },
    }
  },
})
