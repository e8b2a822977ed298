/** The network checks. The client pod on each node runs them. */
const networkChecks = ['pods', 'services', 'names', 'node-ports'] as const
export const verifyChecks = [...networkChecks, 'logs', 'exec', 'volume', 'memory', 'cgroups'] as const
export type VerifyCheck = (typeof verifyChecks)[number]
export type NetworkCheck = (typeof networkChecks)[number]
export type NodeCheck = Exclude<VerifyCheck, NetworkCheck>

/** An HTTP request that a client pod sends. */
export interface Probe {
  readonly check: NetworkCheck
  /** The node that must respond, or null for any node. */
  readonly node: string | null
  readonly url: string
}

export interface VerifySetup {
  readonly namespace: string
  /** An image with a shell, `wget`, `httpd` and `dd`, such as busybox. */
  readonly image: string
}

const port = 8080
/** The Service in front of all server pods. */
export const serviceName = 'server'

/** The server script. It logs the node's name and serves it over HTTP. */
const serverScript =
  'echo "$NODE" && mkdir -p /tmp/www && printf %s "$NODE" >/tmp/www/index.html && exec httpd -f -p 8080 -h /tmp/www'

/**
 * The client script. It sends the requests in parallel with retries, and writes the failures to the termination message (at most
 * 4096 bytes), which the API reports even if the node's kubelet is unreachable.
 */
const clientScript = (requestSeconds: number) => `
try() { # LINE URL EXPECTED
  for pause in 1 2 4 0; do
    answer=$(timeout ${requestSeconds} wget -q -O - "$2" 2>/dev/null)
    if [ -n "$answer" ] && { [ "$3" = - ] || [ "$answer" = "$3" ]; }; then return; fi
    sleep $pause
  done
  echo "$1" >>/tmp/failed
}
line=0
for probe in $PROBES; do
  try "$line" "\${probe#*,}" "\${probe%%,*}" &
  line=$((line + 1))
  [ $((line % 50)) -ne 0 ] || wait
done
wait
if [ -s /tmp/failed ]; then sort -n /tmp/failed | head -c 4000 >/dev/termination-log; exit 1; fi
echo passed >/dev/termination-log`

/** The script of the volume check. It copies a file from a Secret volume to an emptyDir. */
const volumeScript = 'cp /secret/word /scratch/word && [ "$(cat /scratch/word)" = verify ]'

/** The memory limit of the test pod in MiB. runc needs half of it just to start a container. */
export const memoryLimit = 32
const oomScript = `exec dd if=/dev/zero of=/dev/null bs=${4 * memoryLimit}M count=1`

/** Builds the namespace, one server pod per node, and the Service in front of them. */
export function serverObjects(setup: VerifySetup, nodes: readonly string[]): readonly object[] {
  const metadata = { name: serviceName, namespace: setup.namespace, labels: { app: serviceName } }
  const account = { name: 'verify', namespace: setup.namespace }
  return [
    {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: setup.namespace, labels: { 'tsplay.dev/verify': 'true' } },
    },
    {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: account,
      automountServiceAccountToken: false,
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { type: 'NodePort', selector: { app: serviceName }, ports: [{ port, targetPort: port }] },
    },
    ...nodes.map((node, at) => pod(setup, `${serviceName}-${at}`, node, serverScript)),
  ]
}

/** Builds one client pod per node, which sends that node's requests. */
export function clientObjects(
  setup: VerifySetup,
  probes: ReadonlyMap<string, readonly Probe[]>,
  requestSeconds: number,
): readonly object[] {
  return [...probes].map(([node, nodeProbes], at) => {
    const words = nodeProbes.map(
      ({ check, node: target, url }) => `${check === 'pods' ? target : '-'},${url}`,
    )
    return pod(setup, `client-${at}`, node, clientScript(requestSeconds), {
      env: [{ name: 'PROBES', value: words.join(' ') }],
    })
  })
}

/** Builds the pods for the checks `volume` and `memory` on these nodes. */
export function nodeObjects(
  setup: VerifySetup,
  checks: readonly VerifyCheck[],
  nodes: readonly string[],
): readonly object[] {
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'volume', namespace: setup.namespace },
    stringData: { word: 'verify' },
  }
  const volumes = [
    { name: 'secret', secret: { secretName: 'volume' } },
    { name: 'scratch', emptyDir: {} },
  ]
  // The request defaults to the limit, so set it to 0: otherwise a full node would reject the pod.
  const resources = { limits: { memory: `${memoryLimit}Mi` }, requests: { memory: '0' } }
  const podsOf = (check: NodeCheck, script: string, extras: Extras) =>
    checks.includes(check) ? nodes.map((node, at) => pod(setup, `${check}-${at}`, node, script, extras)) : []
  const withVolumes = podsOf('volume', volumeScript, { volumes })
  return [
    ...(withVolumes.length > 0 ? [secret] : []),
    ...withVolumes,
    ...podsOf('memory', oomScript, { resources }),
  ]
}

interface Extras {
  readonly env?: readonly object[]
  /** Each volume is mounted at /NAME. */
  readonly volumes?: readonly { readonly name: string }[]
  readonly resources?: object
}

/** Builds a test pod that meets the strictest pod security. It bypasses the scheduler to test cordoned and tainted nodes. */
function pod(
  { namespace, image }: VerifySetup,
  name: string,
  node: string,
  script: string,
  { env = [], volumes = [], resources = {} }: Extras = {},
): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, labels: { app: name.replace(/-\d+$/, '') } },
    spec: {
      nodeName: node,
      serviceAccountName: 'verify',
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 0,
      enableServiceLinks: false,
      tolerations: [{ operator: 'Exists' }],
      securityContext: {
        runAsNonRoot: true,
        runAsUser: 65534,
        runAsGroup: 65534,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      volumes,
      containers: [
        {
          name: 'verify',
          image,
          imagePullPolicy: 'IfNotPresent',
          command: ['sh', '-c', script],
          env: [{ name: 'NODE', value: node }, ...env],
          volumeMounts: volumes.map((volume) => ({ name: volume.name, mountPath: `/${volume.name}` })),
          resources,
          terminationMessagePolicy: 'FallbackToLogsOnError',
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        },
      ],
    },
  }
}
