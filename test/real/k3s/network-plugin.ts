import type { Cluster } from '../driver/cluster.js'
import { busybox } from '../shared/canaries.js'

const config = {
  cniVersion: '1.0.0',
  name: 'lab',
  plugins: [
    { type: 'bridge', isDefaultGateway: true, ipam: { type: 'host-local', subnet: '10.42.NODE.0/24' } },
  ],
}

/** The last byte of a host's address selects the subnet of its pods. The programs are those of k3s. */
const script = `set -e
for name in bridge host-local loopback; do ln -sf /var/lib/rancher/k3s/data/current/bin/$name /programs; done
for host in $HOSTS; do
  [ $host = $HOST ] || ip route replace 10.42.\${host##*.}.0/24 via $host
done
echo '${JSON.stringify(config)}' | sed s/NODE/\${HOST##*.}/ >/config/10-lab.conflist
sleep 86399`

/** A minimal network plugin: a DaemonSet that gives each node a bridge, and routes to the others. */
export const pluginManifest = async (cluster: Cluster): Promise<string> => `apiVersion: apps/v1
kind: DaemonSet
metadata: { name: plugin, namespace: kube-system }
spec:
  selector: { matchLabels: { app: plugin } }
  template:
    metadata: { labels: { app: plugin } }
    spec:
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      volumes:
        - { name: config, hostPath: { path: /etc/cni/net.d, type: DirectoryOrCreate } }
        - { name: programs, hostPath: { path: /opt/cni/bin, type: DirectoryOrCreate } }
      containers:
        - name: main
          image: ${await busybox(cluster)}
          securityContext: { capabilities: { add: [NET_ADMIN] } }
          volumeMounts: [{ name: config, mountPath: /config }, { name: programs, mountPath: /programs }]
          env:
            - { name: HOST, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            - { name: HOSTS, value: ${cluster.lab.hosts.map(({ address }) => address).join(' ')} }
          command: [sh, -c, ${JSON.stringify(script)}]
`
