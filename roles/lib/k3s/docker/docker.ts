import { ModuleFailure, type ProbeHost } from 'tsplay'
import { joinWords, mustRun, outputLines, outputText, readJson, shellScript } from 'tsplay/kit'
import { clusterLabel, settingsLabel } from './containers.js'
import { type Container, type Found, firstServer } from './plan.js'
import type { Settings } from './request.js'

/** Stretches a time limit by as much as `limit`, that of a wait, exceeds its default of 300 s. */
const stretch = (seconds: number, limit: number): number => Math.ceil(seconds * Math.max(1, limit / 300))

const command = shellScript('k3s-docker', 'apply', ['words'], 'eval "docker $words" </dev/null')

// The token is passed in the environment, so it never appears on a command line or leaves the host.
const joinScript = shellScript(
  'k3s-docker-join',
  'apply',
  ['server', 'words'],
  `K3S_TOKEN=$(docker exec "$server" cat /var/lib/rancher/k3s/server/token) || exit 1
export K3S_TOKEN
eval "docker $words" </dev/null`,
)

const waitScript = shellScript(
  'k3s-docker-wait',
  'probe',
  ['server', 'container', 'object', 'limit', 'request'],
  `restarts() { docker inspect --format '{{.RestartCount}}' "$container"; }
give_up() { echo "$1. The end of its log:" >&2; docker logs --tail 4 "$container" 2>&1 | cut -c 1-400 >&2; exit 1; }
end=$(($(date +%s) + limit))
before=$(restarts) || exit 1
until docker exec "$server" kubectl "--request-timeout=$request" get --raw "$object" >/dev/null 2>&1; do
  now=$(restarts) || exit 1
  [ "$now" -lt $((before + 3)) ] || give_up 'k3s ends again and again'
  [ "$(date +%s)" -lt "$end" ] || give_up "it has not answered within $limit s"
  sleep 1
done`,
)

const clockScript = shellScript('k3s-docker-clock', 'probe', [], 'date +%s')

/**
 * Runs docker and returns its output lines.
 * @param action the action to name in the error message
 */
export async function docker(
  host: ProbeHost,
  action: string,
  words: readonly string[],
  limit = 0,
): Promise<string[]> {
  const script = command({ words: joinWords(words) }, { timeoutMs: stretch(1800, limit) * 1000 })
  return outputLines((await mustRun(host, script, action)).stdout)
}

export const succeeds = async (host: ProbeHost, words: readonly string[], limit: number): Promise<boolean> =>
  (await host.run(command({ words: joinWords(words) }, { timeoutMs: stretch(60, limit) * 1000 }))).code === 0

export const runJoining = (
  host: ProbeHost,
  cluster: string,
  name: string,
  words: readonly string[],
  limit: number,
) =>
  mustRun(
    host,
    joinScript(
      { server: firstServer(cluster), words: joinWords(words) },
      { timeoutMs: stretch(600, limit) * 1000 },
    ),
    `start ${name}`,
  )

/** Waits until an API object exists. Fails early if the container that should create it keeps crashing. */
export function awaitObject(
  host: ProbeHost,
  cluster: string,
  container: string,
  object: string,
  limit: number,
) {
  const values = {
    server: firstServer(cluster),
    container,
    object,
    limit: String(limit),
    request: `${stretch(10, limit)}s`,
  }
  return mustRun(
    host,
    waitScript(values, { timeoutMs: (limit + stretch(60, limit)) * 1000 }),
    `start ${container}`,
  )
}

/** Returns the host's current Unix time in seconds. */
export const timeOf = async (host: ProbeHost): Promise<number> =>
  Number(outputText((await host.query(clockScript({}))).stdout))

export const kubectl = (cluster: string): string[] => [
  'exec',
  '--interactive',
  firstServer(cluster),
  'kubectl',
]

export async function readNodes(host: ProbeHost, cluster: string, limit: number): Promise<Found['nodes']> {
  const words = joinWords([
    ...kubectl(cluster),
    `--request-timeout=${stretch(20, limit)}s`,
    'get',
    'nodes',
    '--no-headers',
  ])
  const { code, stdout } = await host.run(command({ words }, { timeoutMs: stretch(60, limit) * 1000 }))
  if (code !== 0) return null
  const rows = outputLines(stdout).map((line) => line.split(/\s+/))
  return new Map(rows.map(([name, status]) => [name!, status ?? '']))
}

const containerFormat = `{{.Names}}|{{.State}}|{{.Label "${clusterLabel}"}}|{{.Ports}}`

export function parseContainer(line: string): Container {
  const [name = '', state = '', cluster = '', published = ''] = line.split('|')
  const ports = [...published.matchAll(/:(\d+)(?:-(\d+))?->[\d-]+\/tcp/g)].flatMap(
    ([, first, last = first]) =>
      Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at),
  )
  return { name, state, cluster, ports }
}

interface Network {
  readonly Labels: Readonly<Record<string, string>> | null
  readonly IPAM: { readonly Config: readonly { readonly Subnet: string }[] | null }
}

export async function readNetwork(host: ProbeHost, name: string): Promise<Found['network']> {
  const names = await docker(host, 'list the networks', ['network', 'ls', '--format={{.Name}}'])
  if (!names.includes(name)) return null
  const printed = await docker(host, `read the network ${name}`, ['network', 'inspect', name])
  const [{ Labels: labels, IPAM: addresses }] = readJson('docker', printed.join('\n')) as [Network]
  const settings = labels?.[settingsLabel]
  return {
    cluster: labels?.[clusterLabel] ?? '',
    subnet: addresses.Config?.find(({ Subnet: subnet }) => subnet.includes('.'))?.Subnet ?? '',
    ...(settings ? { settings: readJson('docker', settings) as Settings } : {}),
  }
}

/** Reads the containers and the network from Docker, without querying the cluster's API. */
export async function readHost(host: ProbeHost, cluster: string, limit: number): Promise<Found> {
  const words = joinWords(['ps', '--all', `--format=${containerFormat}`])
  const { code, stdout, stderr } = await host.run(
    command({ words }, { timeoutMs: stretch(60, limit) * 1000 }),
  )
  if (code !== 0)
    throw new ModuleFailure(
      [`Docker does not respond: ${outputText(stderr)}`],
      {},
      'install and start Docker. The user must be in the group docker; otherwise add --become',
    ).coded('runtime')
  return {
    containers: outputLines(stdout).map(parseContainer),
    network: await readNetwork(host, cluster),
    nodes: null,
  }
}
