import { readHostFiles } from '../cluster/host-files.js'
import { formerCasFile, type Identity, readIdentity } from '../cluster/identity.js'
import { nodeNameIn } from '../cluster/node-name.js'
import type { Halfway, Hosts, HostVars, Text } from '../cluster/types.js'
import { kubeadmHalfway, lacksEnabled } from './halfway.js'
import type { Installation } from './k3s/read.js'

/** The properties of an installation that determine its owner. */
export interface Found {
  /** Whether a node service is installed on the host. */
  readonly present: boolean
  readonly cluster: Identity | null
  /** The name of the node, or null if it is the host name. */
  readonly node: Text
  /** The URL that the node joins. */
  readonly server: Text
  /** Whether tsplay wrote the files on the host. */
  readonly ours: boolean
  /** The reason why its cluster cannot be identified, or null. */
  readonly problem: Text
  readonly halfway?: Halfway | undefined
}

/** The result of the module kube_installation. */
export interface Installations {
  readonly k3s: Installation
  readonly kubeadm: Found & {
    readonly control_plane: boolean
    /** Set if its API server has the file that `kubeadm_encrypt_secrets` creates. */
    readonly encrypts?: boolean
  }
  readonly other: Text
  readonly hostname: string
  readonly machine_id: Text
}

/** The registered result of kube_installation. It has no installations if the host was unreachable. */
export type InstallationResult = Partial<Installations> | undefined

/** The registered result of `setup`. */
export interface Gathered {
  readonly unreachable?: boolean
  readonly facts?: {
    readonly k3s: Installations['k3s']
    readonly kube_identity?: Omit<Installations, 'k3s'> & { readonly has_k3s_facts: boolean }
  }
}

export const installationsOf = (result: InstallationResult): Installations | null =>
  result?.k3s === undefined ? null : (result as Installations)

/** Pairs each host with its installations, or with null if it was not read. */
export const readHosts = (names: Hosts, hostvars: InstallationVars) =>
  names.map((name) => [name, installationsOf(hostvars[name]!.kube_installation)] as const)

export type InstallationVars = HostVars<{ kube_installation?: InstallationResult }>

const dir = '/etc/kubernetes'
const kubeletCertificate = '/var/lib/kubelet/pki/kubelet-client-current.pem'

/** The probe script; requires `print_file`. It prints only parts of kubelet.conf and of the kubelet's certificate file, which contain keys. */
export const kubeadmScript = `for part in pki/ca.crt tsplay/${formerCasFile}; do print_file "${dir}/$part"; done
for part in kubelet.conf manifests/kube-apiserver.yaml tsplay tsplay/state; do
  [ ! -e "${dir}/$part" ] || echo "exists $part"
done
if grep -qs 'encryption-provider-config=${dir}/pki/encryption.yaml' ${dir}/manifests/kube-apiserver.yaml; then echo 'exists encryption'; fi
[ ! -r ${dir}/tsplay/state ] || sed -n '/^begun /p; /^joined /p' ${dir}/tsplay/state
${lacksEnabled('kubelet')}
[ ! -r ${dir}/kubelet.conf ] || sed -n 's/^ *server: */server /p' ${dir}/kubelet.conf
if [ -r ${kubeletCertificate} ]; then
  echo 'file ${kubeletCertificate}'
  sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/s/^/|/p' ${kubeletCertificate}
fi
echo "hostname $(uname -n)"
print_file /etc/machine-id
for other in rke2:rke2-server rke2:rke2-agent k0s:k0scontroller k0s:k0sworker MicroK8s:snap.microk8s.daemon-kubelite; do
  [ ! -e "/etc/systemd/system/multi-user.target.wants/\${other#*:}.service" ] || echo "other \${other%:*}"
done`

export function readOthers(lines: readonly string[]): Omit<Installations, 'k3s'> {
  const host = readHostFiles(lines)
  const { files, values } = host
  const has = (part: string) => values('exists').includes(part)
  const cluster = readIdentity(files.get(`${dir}/pki/ca.crt`), files.get(`${dir}/tsplay/${formerCasFile}`))
  const isNode = has('kubelet.conf') || has('manifests/kube-apiserver.yaml')
  const isUnknown = isNode && cluster === null && !has('tsplay/state')
  return {
    kubeadm: {
      present: isNode || has('tsplay/state'),
      control_plane: has('manifests/kube-apiserver.yaml'),
      ...(has('encryption') && { encrypts: true }),
      ...kubeadmHalfway(host),
      cluster,
      node: nodeNameIn(files.get(kubeletCertificate)),
      server: values('server')[0] ?? null,
      ours: has('tsplay'),
      problem: isUnknown ? `it is a node, but has no readable ${dir}/pki/ca.crt` : null,
    },
    other: values('other')[0] ?? null,
    hostname: (values('hostname')[0] ?? '').toLowerCase(),
    machine_id: files.get('/etc/machine-id')?.trim() || null,
  }
}

export function foundOfK3s({
  role,
  cluster,
  node,
  settings,
  server,
  managed,
  prepared,
  problem,
  datastore,
  data_dir,
  halfway,
}: Installation): Found {
  const lacksCa = cluster === null && datastore !== null && datastore !== 'external' && !managed && !prepared
  return {
    present: role !== null,
    cluster,
    node: node ?? settings['node-name']?.toString().toLowerCase() ?? null,
    server,
    halfway,
    ours: managed || (prepared && role === null),
    // Invalid files are not a problem on a managed node: the next cluster.yaml rewrites them.
    problem: (managed ? null : problem) ?? (lacksCa ? `${data_dir} has a datastore, but no CA` : null),
  }
}
