import { commandText } from 'tsplay/kit'

/** The host state that decides whether a finding is a problem. */
export interface FindingContext {
  readonly distribution: string
  /** True if the service is starting, and may therefore be using its own ports. */
  readonly starting: boolean
  /** True if the distribution is installed, so that existing data is not a leftover. */
  readonly installed: boolean
  /** The ports that pods take without listening on them, and the end of the message if a program uses one. */
  readonly hostPorts?: { readonly ports: readonly string[]; readonly conflict: string } | null
  readonly disk_mb: number
  /** True if node_prep will install a package with extra kernel modules. */
  readonly installsModules: boolean
}

const dockerRepository =
  "container_runtime_repository: { name: docker, url: 'https://download.docker.com/linux/rhel/$releasever/$basearch/stable', " +
  "key: 'https://download.docker.com/linux/rhel/gpg' }"

/** The advice for each default package that Enterprise Linux lacks. */
const packageRemedies: Readonly<Record<string, string>> = {
  containerd: `set containerd_packages: [containerd.io] and ${dockerRepository}`,
  'docker.io': `set docker_packages: [docker-ce] and ${dockerRepository}`,
  'containernetworking-plugins': 'set kubeadm_install: packages, or unpack the CNI plugins into /opt/cni/bin',
}

/** Converts the output of `probe.sh` to problems. Each line has the kind of finding, followed by its values. */
export function findingProblems(lines: readonly string[], context: FindingContext): readonly string[] {
  return lines.flatMap((line) => {
    const [kind = '', first = '', second = ''] = line.split(' ')
    return problemOf(kind, first, second, context) ?? []
  })
}

/** A silent UDP port is no proof, because a network may drop the ICMP errors of a closed one. */
export const findingWarnings = (lines: readonly string[]): readonly string[] =>
  lines
    .map((line) => line.split(' '))
    .filter(([kind]) => kind === 'tunnel')
    .map(
      ([, address, port]) =>
        `reach: ${address} does not respond on port ${port}, which carries the traffic of pods: check firewalls outside the hosts`,
    )

/** Names the programs that may keep k3s from starting. These are only warnings, because a name is no proof of a conflict. */
export const startWarnings = (lines: readonly string[]): readonly string[] =>
  lines
    .map((line) => line.split(' '))
    .filter(([kind, , program]) => kind === 'port' && program && !program.startsWith('k3s'))
    .map(([, port, program]) => `ports: k3s is starting and needs port ${port}, but ${program} uses it`)

function problemOf(
  kind: string,
  first: string,
  second: string,
  { distribution, starting, installed, hostPorts, disk_mb, installsModules }: FindingContext,
): string | undefined {
  switch (kind) {
    case 'port':
      if (hostPorts?.ports.includes(first))
        return `ports: ${second || 'another program'} uses port ${first}, and ${hostPorts.conflict}`
      return starting
        ? undefined
        : `ports: ${distribution} needs port ${first}, but ${second || 'another program'} uses it`
    case 'silent':
      return `reach: ${first} does not respond on port ${second}: check firewalls and routes`
    case 'unreachable':
      return `reach: there is no route to ${first} port ${second}`
    case 'refused':
      return `endpoint: api_endpoint ${first} refuses connections on port ${second}, although a server runs: it must forward them to the servers`
    case 'unresolved':
      return `endpoint: this host cannot resolve api_endpoint ${first}: set it to an address, or to a name in the DNS of the hosts`
    case 'disk':
      return Number(first) >= disk_mb
        ? undefined
        : `disk: ${first} MiB are free on ${second}, but a node needs ${disk_mb} MiB`
    case 'readonly':
      return `disk: ${first} is read-only: set ${distribution}_bin_dir to a writable directory, such as /opt/bin`
    case 'missing':
      return installsModules
        ? undefined
        : `kernel: the module ${first} is missing: install the extra modules of the running kernel, or boot another one`
    case 'unoffered':
      return `runtime: no repository of this host has the package ${first}: ${packageRemedies[first] ?? 'set container_runtime_repository'}`
    case 'confined':
      return distribution === 'kubeadm'
        ? 'apparmor: the profile curl may not read the certificates of the cluster: add the line ' +
            '"/{etc/kubernetes,var/lib/kubelet/pki}/** r," to /etc/apparmor.d/local/curl, and run systemctl reload apparmor'
        : undefined
    case 'left':
      return installed
        ? undefined
        : `leftovers: ${first} belongs to another cluster: run ${commandText('reset')}, or move it away`
    default:
      return undefined
  }
}
