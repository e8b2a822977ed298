import { log } from './log.js'

/** Logs a line in etcd's JSON format. */
function etcdLog(level: 'info' | 'warn' | 'panic', message: string, fields: object = {}): void {
  const ts = new Date().toISOString().replace('Z', '000Z')
  const line = { level, ts, caller: 'embed/etcd.go:140', msg: message, ...fields }
  process.stderr.write(`${JSON.stringify(line)}\n`)
}

/** Logs lines in the klog format of Kubernetes: `I1218 03:40:47.123456    1234 file.go:1] "Message" key="value"`. */
function klog(lines: readonly string[]): void {
  const [date = '', time = ''] = new Date().toISOString().replace('Z', '000').split('T')
  const head = `I${date.slice(5).replace('-', '')} ${time} ${String(process.pid).padStart(7)} `
  process.stderr.write(lines.map((line) => `${head}${line}\n`).join(''))
}

/** Imitates the startup log of an etcd member. */
export function logEtcdStart(name: string, address: string): void {
  const [peers, clients] = [
    [`https://127.0.0.1:2380`, `https://${address}:2380`],
    [`https://127.0.0.1:2379`, `https://${address}:2379`],
  ]
  etcdLog('info', 'configuring socket options', { 'reuse-address': true, 'reuse-port': true })
  etcdLog('info', 'configuring peer listeners', { 'listen-peer-urls': peers })
  etcdLog('info', 'configuring client listeners', { 'listen-client-urls': clients })
  etcdLog('info', 'starting an etcd server', {
    name,
    'initial-cluster-state': 'existing',
    'snapshot-count': 10000,
  })
  etcdLog('info', 'starting initial corruption check', { timeout: '7s' })
  etcdLog('info', 'initial corruption checking passed; no corruption')
  etcdLog('warn', 'simple token is not cryptographically signed')
  etcdLog('info', 'restored last compact revision', { 'meta-bucket-name': 'meta' })
  for (const line of [
    'started HTTP pipelining with remote peer',
    'started stream writer with remote peer',
    'starting remote peer',
    'published local member to cluster through raft',
    'ready to serve client requests',
    'serving client traffic securely',
  ])
    etcdLog('info', line, { 'local-member-name': name })
}

const groups =
  'apps/v1 batch/v1 autoscaling/v1 autoscaling/v2 policy/v1 networking.k8s.io/v1 storage.k8s.io/v1 rbac.authorization.k8s.io/v1 scheduling.k8s.io/v1 coordination.k8s.io/v1 node.k8s.io/v1 discovery.k8s.io/v1 events.k8s.io/v1 certificates.k8s.io/v1 apiextensions.k8s.io/v1 apiregistration.k8s.io/v1 flowcontrol.apiserver.k8s.io/v1 admissionregistration.k8s.io/v1 authentication.k8s.io/v1 authorization.k8s.io/v1'
const controllers =
  'serviceaccount-token-controller endpoints-controller endpointslice-controller endpointslice-mirroring-controller replicationcontroller-controller pod-garbage-collector-controller resourcequota-controller namespace-controller serviceaccount-controller garbage-collector-controller daemonset-controller job-controller deployment-controller replicaset-controller horizontal-pod-autoscaler-controller disruption-controller statefulset-controller cronjob-controller certificatesigningrequest-signing-controller certificatesigningrequest-approving-controller certificatesigningrequest-cleaner-controller ttl-controller token-cleaner-controller node-ipam-controller node-lifecycle-controller persistentvolume-binder-controller persistentvolume-attach-detach-controller persistentvolume-expander-controller clusterrole-aggregation-controller persistentvolumeclaim-protection-controller persistentvolume-protection-controller ttl-after-finished-controller root-ca-certificate-publisher-controller ephemeral-volume-controller validatingadmissionpolicy-status-controller taint-eviction-controller'

/** Imitates the startup log of the control plane, which is most of the hundreds of lines that k3s logs at startup. */
export function logApiStart(port: number, address: string): void {
  log(
    'info',
    `Running kube-apiserver --advertise-port=${port} --allow-privileged=true --anonymous-auth=false --authorization-mode=Node,RBAC --secure-port=${port + 1} --storage-backend=etcd3`,
  )
  log('info', 'Running kube-scheduler --bind-address=127.0.0.1 --leader-elect=false --secure-port=10259')
  log(
    'info',
    'Running kube-controller-manager --allocate-node-cidrs=true --bind-address=127.0.0.1 --secure-port=10257',
  )
  log('info', 'Tunnel server egress proxy mode: agent')
  log(
    'info',
    `To join server node to cluster: k3s server -s https://${address}:${port} -t \${SERVER_NODE_TOKEN}`,
  )
  log(
    'info',
    `To join agent node to cluster: k3s agent -s https://${address}:${port} -t \${AGENT_NODE_TOKEN}`,
  )
  log('info', 'Waiting for API server to become available')
  klog(
    groups
      .split(' ')
      .map((group) => `handler.go:288] Adding GroupVersion ${group.replace('/', ' ')} to ResourceManager`),
  )
  klog([
    'secure_serving.go:211] Serving securely on 127.0.0.1:6444',
    'apf_controller.go:377] Starting API Priority and Fairness config controller',
    'storage_scheduling.go:111] all system priority classes are created successfully or already exist.',
  ])
  for (const kind of ['HelmChart', 'HelmChartConfig', 'Addon', 'ETCDSnapshotFile'])
    log('info', `Applying CRD ${kind.toLowerCase()}s.k3s.cattle.io`)
  klog(
    controllers
      .split(' ')
      .flatMap((name) => [
        `controllermanager.go:781] "Started controller" controller="${name}"`,
        `shared_informer.go:349] "Waiting for caches to sync" controller="${name}"`,
        `shared_informer.go:356] "Caches are synced" controller="${name}"`,
      ]),
  )
}

/** Imitates the startup log of the kubelet and the container runtime. */
export function logNodeStart(name: string, agentDir: string): void {
  log('info', 'Module overlay was already loaded')
  log('info', 'Module br_netfilter was already loaded')
  for (const [key, value] of [
    ['net/ipv4/conf/all/forwarding', 1],
    ['net/netfilter/nf_conntrack_max', 131072],
  ])
    log('info', `Set sysctl '${key}' to ${value}`)
  log('info', `Logging containerd to ${agentDir}/containerd/containerd.log`)
  log('info', `Running containerd -c ${agentDir}/etc/containerd/config.toml`)
  log('info', 'containerd is now running')
  log(
    'info',
    `Running kubelet --cloud-provider=external --config-dir=${agentDir}/etc/kubelet.conf.d --hostname-override=${name}`,
  )
  klog([
    `server.go:525] "Kubelet version" kubeletVersion="v1"`,
    'server.go:527] "Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""',
    'container_manager_linux.go:275] "Creating Container Manager object based on Node Config"',
    'memory_manager.go:186] "Starting memorymanager" policy="None"',
    `kubelet_node_status.go:75] "Attempting to register node" node="${name}"`,
    'server_linux.go:103] "Using iptables Proxier"',
  ])
  log('info', 'Starting network policy controller version v2.6.1, built on unknown, go1.24.9')
}
