import { defineControl, z } from 'tsplay'
import { bool, int, text, withDefaultCode } from 'tsplay/kit'
import { cgroupProblem } from 'tsplay/roles/lib/cluster/cgroups.js'
import { modulesPackage } from 'tsplay/roles/lib/host/modules-package.js'
import { clusterProblems, clusterWarnings } from 'tsplay/roles/lib/host/preflight/cluster.js'
import { findingProblems, findingWarnings, startWarnings } from 'tsplay/roles/lib/host/preflight/findings.js'
import {
  identityProblems,
  type PreflightFacts,
  sameMachines,
  systemProblems,
} from 'tsplay/roles/lib/host/preflight/host.js'
import { familyProblems, networkProblems } from 'tsplay/roles/lib/host/preflight/networks.js'

const texts = z.array(text)
const identity = z.strictObject({
  host: text.describe('Name in the inventory.'),
  node_name: text.describe('Name of the node in the cluster.'),
  machine_id: text.nullable().describe('The content of /etc/machine-id.'),
  mac: text.nullable().describe('MAC address of the card that the node uses.'),
  product_uuid: text.nullable().default(null).describe('The UUID of the machine; null in a container.'),
  clock_ms: z.number().describe('How far the clock of the host is ahead of the controller, in milliseconds.'),
})

const args = z.strictObject({
  identity: identity.describe('The host to check.'),
  others: z.array(identity).describe('The hosts to compare it with. They may include the host itself.'),
  usual_clock_ms: z
    .number()
    .optional()
    .describe('The `clock_ms` of most hosts. Default: the median of `others`.'),
  taken: texts.default([]).describe('Names of existing nodes whose hosts are not in this run.'),
  host: z
    .strictObject({
      server: bool.describe('Whether the host is a server.'),
      agent: bool.default(true).describe('Whether the host runs pods.'),
      facts: z.looseObject({}).describe('The facts of the host, from the module `setup`.'),
      installed: z
        .looseObject({
          role: text.nullable().describe('`server` or `agent`; null if not installed.'),
          service: text.nullable().describe('State of the service.'),
          holds_ports: bool
            .default(false)
            .describe('Whether its ports stay in use while the service is stopped.'),
        })
        .describe('The facts of the distribution on the host.'),
      host_ports: z
        .strictObject({
          ports: texts.describe('Ports such as `80/tcp`.'),
          conflict: text.describe('The end of the message.'),
        })
        .nullable()
        .default(null)
        .describe('The ports that pods take on a new node: `kube_host_ports`.'),
      kubelet_args: texts.default([]).describe('`kubelet-arg`'),
      node_ips: texts.default([]).describe('`node-ip`'),
      addresses: texts.describe('The addresses of the host, except in the pod network.'),
    })
    .describe('The facts of the host, and its role in the cluster.'),
  limits: z
    .strictObject({
      memory_mb: int.describe('Minimum memory, in MiB.'),
      disk_mb: int.describe('Minimum free disk space, in MiB.'),
      clock_skew_ms: int.describe('Maximum difference from the clocks of most other hosts, in milliseconds.'),
      swap: bool.describe('Whether swap is allowed.'),
    })
    .describe('What a host must have.'),
  cluster: z
    .strictObject({
      distribution: text.describe('Name of the distribution, for messages.'),
      release: text.nullable().describe('The release to install; null if it is not known.'),
      etcd: bool.describe('Whether the cluster stores its data in etcd.'),
      voters: int.describe('Number of etcd members.'),
      zones: z.array(text.nullable()).default([]).describe('The zone of each etcd member.'),
      is_new: bool.describe('Whether this run creates the cluster.'),
      nodes: int.describe('Number of nodes after the change.'),
      cluster_cidrs: texts.describe('`cluster-cidr`'),
      service_cidrs: texts.describe('`service-cidr`'),
      manager_args: texts.default([]).describe('`kube-controller-manager-arg`'),
    })
    .describe('The cluster after the change.'),
  findings: texts.default([]).describe('The output of probe.sh of the role `preflight`.'),
  problems: texts.default([]).describe('Problems that earlier tasks have found.'),
  warnings: texts.default([]).describe('Warnings of earlier tasks.'),
  skip: texts.default([]).describe('Checks to skip, by the first word of their messages.'),
})

export const kubePreflightModule = defineControl({
  name: 'kube_preflight',
  doc: {
    summary: 'Check whether a host can be a node of a cluster',
    description:
      'Returns `problems` and `warnings`, lists of texts. Each problem begins with the name of its check. The role `preflight` sets the arguments. Changes nothing.',
    examples: [
      '- kube_preflight:\n    identity: <%= preflight_identity %>\n    others: []\n    host: <%= preflight_host %>\n    limits: <%= preflight_limits %>\n    cluster: <%= preflight_cluster %>\n  register: preflight_result',
    ],
  },
  args,
  readOnly: true,
  run(given) {
    const { cluster, limits, host } = given
    const facts = host.facts as unknown as PreflightFacts
    const { role, service } = host.installed
    const cgroup = host.agent
      ? cgroupProblem(cluster.release, facts.cgroup.version, host.kubelet_args, cluster.distribution)
      : null
    const networks = {
      cluster: cluster.cluster_cidrs,
      service: cluster.service_cidrs,
      managerArgs: cluster.manager_args,
    }
    // A duplicate UUID is only a warning for an existing node, which already works with it.
    const clones = sameMachines(given.identity, given.others)
    const problems = [
      ...identityProblems(
        given.identity,
        given.others,
        role ? [] : given.taken,
        limits,
        given.usual_clock_ms,
      ),
      ...(role ? [] : clones),
      ...systemProblems(facts, limits, { server: host.server, distribution: cluster.distribution }),
      ...(cgroup === null ? [] : [`cgroup: ${cgroup}`]),
      ...given.problems,
      ...networkProblems(networks, host.addresses, cluster.nodes),
      ...familyProblems(networks, host.node_ips),
      ...clusterProblems(cluster),
      ...findingProblems(given.findings, {
        distribution: cluster.distribution,
        starting:
          host.installed.holds_ports || ['activating', 'reloading', 'deactivating'].includes(service ?? ''),
        installed: Boolean(role),
        hostPorts: host.host_ports,
        disk_mb: limits.disk_mb,
        installsModules: modulesPackage(facts.os, facts.raspberry_pi !== null) !== null,
      }),
    ]
    const warnings = [
      ...given.warnings,
      ...(role && !given.skip.includes('identity') ? clones : []),
      ...(given.skip.includes('reach') ? [] : findingWarnings(given.findings)),
      ...(cluster.distribution === 'k3s' && service === 'activating' && !given.skip.includes('ports')
        ? startWarnings(given.findings)
        : []),
      ...clusterWarnings(cluster),
      ...(host.server && service !== 'active' && facts.cpu.count < 2
        ? ['a server with one CPU is slow']
        : []),
    ]
    return {
      fields: {
        problems: problems.filter((problem) => !given.skip.includes(problem.split(':')[0]!)),
        warnings,
      },
      warnings: withDefaultCode('preflight', warnings),
    }
  },
})
