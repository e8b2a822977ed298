/** The type of a flag's value. */
export type FlagKind = 'string' | 'bool' | 'int' | 'list'

export interface Flag {
  name: string
  alias?: string
  kind: FlagKind
  env?: string
}

/** Parses whitespace-separated flag definitions of the form `name[,alias]:kind[:ENV]`. The tables follow k3s's pkg/cli/cmds. */
export function flagTable(text: string): Flag[] {
  return text
    .trim()
    .split(/\s+/)
    .map((word) => {
      const [names = '', kind = 'string', env] = word.split(':')
      const [name = '', alias] = names.split(',')
      return {
        name,
        kind: kind as FlagKind,
        ...(alias === undefined ? {} : { alias }),
        ...(env === undefined ? {} : { env }),
      }
    })
}

/** Flags and configuration keys of `k3s agent`. */
export const agentFlags: Flag[] = flagTable(`
config,c:string:K3S_CONFIG_FILE debug:bool:K3S_DEBUG v:int vmodule:string log,l:string alsologtostderr:bool
token,t:string:K3S_TOKEN token-file:string:K3S_TOKEN_FILE server,s:string:K3S_URL
data-dir,d:string:K3S_DATA_DIR node-name:string:K3S_NODE_NAME with-node-id:bool node-label:list node-taint:list
image-credential-provider-bin-dir:string image-credential-provider-config:string selinux:bool:K3S_SELINUX
lb-server-port:int:K3S_LB_SERVER_PORT protect-kernel-defaults:bool container-runtime-endpoint:string
default-runtime:string image-service-endpoint:string pause-image:string snapshotter:string private-registry:string
airgap-extra-registry:list nonroot-devices:bool disable-default-registry-endpoint:bool node-ip,i:list bind-address:string
node-external-ip:list node-internal-dns:list node-external-dns:list resolv-conf:string:K3S_RESOLV_CONF
flannel-iface:string flannel-conf:string flannel-cni-conf:string kubelet-arg:list kube-proxy-arg:list
rootless:bool prefer-bundled-bin:bool docker:bool vpn-auth:string:K3S_VPN_AUTH vpn-auth-file:string:K3S_VPN_AUTH_FILE
disable-apiserver-lb:bool enable-pprof:bool`)

const serverOnly = flagTable(`
https-listen-port:int supervisor-port:int:K3S_SUPERVISOR_PORT apiserver-port:int:K3S_APISERVER_PORT
apiserver-bind-address:string:K3S_APISERVER_BIND_ADDRESS
advertise-address:string advertise-port:int tls-san:list tls-san-security:bool
cluster-cidr:list service-cidr:list service-node-port-range:string cluster-dns:list cluster-domain:string
flannel-backend:string flannel-ipv6-masq:bool flannel-external-ip:bool egress-selector-mode:string
servicelb-namespace:string write-kubeconfig,o:string:K3S_KUBECONFIG_OUTPUT
write-kubeconfig-mode:string:K3S_KUBECONFIG_MODE write-kubeconfig-group:string:K3S_KUBECONFIG_GROUP
helm-job-image:string agent-token:string:K3S_AGENT_TOKEN agent-token-file:string:K3S_AGENT_TOKEN_FILE
cluster-init:bool:K3S_CLUSTER_INIT cluster-reset:bool:K3S_CLUSTER_RESET cluster-reset-restore-path:string
kube-apiserver-arg:list etcd-arg:list kube-controller-manager-arg:list kube-scheduler-arg:list
kube-cloud-controller-manager-arg:list kube-cloud-controller-arg:list kube-controller-arg:list
kine-tls:bool datastore-endpoint:string:K3S_DATASTORE_ENDPOINT datastore-cafile:string:K3S_DATASTORE_CAFILE
datastore-certfile:string:K3S_DATASTORE_CERTFILE datastore-keyfile:string:K3S_DATASTORE_KEYFILE
etcd-expose-metrics:bool etcd-disable-snapshots:bool etcd-snapshot-name:string etcd-snapshot-schedule-cron:string
etcd-snapshot-retention:int etcd-snapshot-dir:string etcd-snapshot-compress:bool etcd-snapshot-reconcile-interval:string
etcd-s3:bool etcd-s3-endpoint:string etcd-s3-endpoint-ca:string etcd-s3-skip-ssl-verify:bool
etcd-s3-access-key:string:AWS_ACCESS_KEY_ID etcd-s3-secret-key:string:AWS_SECRET_ACCESS_KEY
etcd-s3-session-token:string:AWS_SESSION_TOKEN etcd-s3-bucket:string etcd-s3-bucket-lookup-type:string
etcd-s3-region:string etcd-s3-folder:string etcd-s3-proxy:string etcd-s3-config-secret:string etcd-s3-insecure:bool
etcd-s3-timeout:string etcd-s3-retention:int default-local-storage-path:string disable:list disable-scheduler:bool
disable-cloud-controller:bool disable-kube-proxy:bool disable-network-policy:bool disable-helm-controller:bool
disable-apiserver:bool disable-controller-manager:bool disable-etcd:bool disable-agent:bool embedded-registry:bool
supervisor-metrics:bool secrets-encryption:bool secrets-encryption-provider:string
system-default-registry:string:K3S_SYSTEM_DEFAULT_REGISTRY`)

/** Flags and configuration keys of `k3s server`, which include those of an agent. */
export const serverFlags: Flag[] = [...agentFlags, ...serverOnly]

const logging = 'config,c:string:K3S_CONFIG_FILE debug:bool:K3S_DEBUG log,l:string alsologtostderr:bool'
const dataDir = 'data-dir,d:string:K3S_DATA_DIR'

/** Flags of `k3s etcd-snapshot`. Other configuration keys are skipped with a warning. */
export const snapshotFlags: Flag[] = flagTable(`${logging} ${dataDir}
node-name:string:K3S_NODE_NAME etcd-token,t:string etcd-server,s:string dir,etcd-snapshot-dir:string name:string
snapshot-compress,etcd-snapshot-compress:bool snapshot-retention,etcd-snapshot-retention:int s3,etcd-s3:bool
s3-endpoint,etcd-s3-endpoint:string s3-endpoint-ca,etcd-s3-endpoint-ca:string
s3-skip-ssl-verify,etcd-s3-skip-ssl-verify:bool s3-access-key,etcd-s3-access-key:string:AWS_ACCESS_KEY_ID
s3-secret-key,etcd-s3-secret-key:string:AWS_SECRET_ACCESS_KEY
s3-session-token,etcd-s3-session-token:string:AWS_SESSION_TOKEN s3-bucket,etcd-s3-bucket:string
s3-bucket-lookup-type,etcd-s3-bucket-lookup-type:string s3-region,etcd-s3-region:string
s3-retention,etcd-s3-retention:int s3-folder,etcd-s3-folder:string s3-proxy,etcd-s3-proxy:string
s3-config-secret,etcd-s3-config-secret:string s3-insecure,etcd-s3-insecure:bool s3-timeout,etcd-s3-timeout:string`)

/** Flags of `k3s secrets-encrypt`. */
export const encryptFlags: Flag[] = flagTable(`${dataDir} token,t:string:K3S_TOKEN server,s:string:K3S_URL`)

/** Flags of `k3s certificate check` and `rotate`. */
export const certificateFlags: Flag[] = flagTable(`${logging} ${dataDir} service,s:list`)

/** Flags of `k3s certificate rotate-ca`. */
export const rotateCaFlags: Flag[] = flagTable(`${dataDir} server,s:string:K3S_URL path:string force:bool`)

/** Flags of `k3s token`. `token rotate` uses `tokenRotateFlags`. */
export const tokenFlags: Flag[] = flagTable(`${dataDir} kubeconfig:string:KUBECONFIG`)
export const tokenRotateFlags: Flag[] = [
  ...tokenFlags,
  ...flagTable('token,t:string:K3S_TOKEN server,s:string:K3S_URL new-token:string'),
]
