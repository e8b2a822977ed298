import assert from 'node:assert/strict'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { parse } from 'yaml'
import { systemdImage } from '../../lab/image.js'
import { baseLayer } from '../../lab/kubeadm/images.js'
import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { labFiles } from '../../lab/paths.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { removeNameServers } from '../k3s/services.js'
import { changesNothing, installDocker, runWith, type Steps, singleHostArgs } from './hosts.js'

const host = 'server-1'

/**
 * Builds an image with the layout of the official one from the files of a k3s release. Its entry point stops the kubelet from
 * changing this machine's kernel settings and from using public name servers.
 */
const buildImageScript = `set -e
cd /var/lib/image
mkdir root && tar -C root -xf base.tar
./k3s --data-dir "$PWD/unpacked" crictl --version
mkdir -p root/opt root/usr/local/bin root/etc root/var/lib/rancher/k3s/agent/images
cp -a unpacked/data/current/bin root/opt/k3s
for file in $(ldd root/opt/k3s/runc | grep -o '/[^ ]*libseccomp[^ ]*'); do cp -L --parents "$file" root; done
cp k3s-airgap-images-* root/var/lib/rancher/k3s/agent/images
echo root:x:0:0:root:/:/bin/sh >root/etc/passwd
sed 's|/var/lib/rancher/k3s/data/current/bin|/opt/k3s|' /usr/local/lib/lab-runc >root/usr/local/bin/runc
cat >root/start <<END
#!/bin/sh
sh /lab-kubelet
grep -q /proc/sys/kernel/keys/root_maxbytes /proc/mounts || exit 1
echo "nameserver \\$(hostname -i)" >/run/resolv.conf
exec /opt/k3s/k3s "\\$@" --resolv-conf=/run/resolv.conf --kubelet-arg=fail-cgroupv1=false
END
cp /usr/local/sbin/lab-kubelet root
chmod +x root/start root/usr/local/bin/runc
tar -C root -c . | docker import -c 'ENTRYPOINT ["/start"]' -c 'ENV PATH=/usr/local/bin:/usr/sbin:/opt/k3s:/bin' \\
  -c 'VOLUME /var/lib/kubelet /var/lib/rancher/k3s /var/lib/cni /var/log' - "localhost:5999/k3s:$tag"
cd .. && rm -r image`

const settings = (cluster: Cluster) => ({
  k3s_version: cluster.lab.releases[0],
  k3s_docker_image: 'localhost:5999/k3s',
  k3s_docker_server_args: '--disable=traefik,servicelb,metrics-server,local-storage',
})

const command = (cluster: Cluster, vars: object) => [
  ...singleHostArgs(cluster, host),
  ...['docker.yaml', '-e', JSON.stringify({ kubeconfig: join(cluster.dir, 'kubeconfig'), ...vars })],
]
const play = (cluster: Cluster, code: number, vars: object, ...options: string[]) =>
  runWith(cluster, code, ...command(cluster, vars), ...options)
const rejects = (cluster: Cluster, vars: object, ...names: string[]) =>
  cluster.runFailing(['wrong-option', ...names], command(cluster, vars))

const kubectl = (cluster: Cluster, words: string) =>
  cluster.sh(host, `docker exec -i k3s-server-1 kubectl ${words}`)
const listDockerObjects = (cluster: Cluster) =>
  cluster.sh(host, 'docker ps -aq; docker volume ls -q; docker network ls -q')
const kubeconfig = (cluster: Cluster) => parse(readFileSync(join(cluster.dir, 'kubeconfig'), 'utf8'))

interface NodeList {
  readonly items: readonly {
    metadata: { name: string }
    spec: { unschedulable?: boolean }
    status: { conditions: { type: string; status: string }[] }
  }[]
}

/** Asserts that the cluster has exactly these nodes and that all are Ready. Connects from the controller with the kubeconfig. */
async function checkNodes(cluster: Cluster, ...names: string[]): Promise<void> {
  const { clusters, users } = kubeconfig(cluster)
  const api = clusters.at(-1).cluster
  const { user } = users.at(-1)
  const [ca, cert, key] = [
    api['certificate-authority-data'],
    user['client-certificate-data'],
    user['client-key-data'],
  ].map((data: string) => Buffer.from(data, 'base64'))
  const { items } = (await new Promise<unknown>((resolve, reject) =>
    get(`${api.server}/api/v1/nodes`, { ca, cert, key, agent: false }, (response) =>
      resolve(json(response)),
    ).on('error', reject),
  )) as NodeList
  assert.deepEqual(
    items.map(({ metadata, spec, status }) => [
      metadata.name,
      !spec.unschedulable && status.conditions.find(({ type }) => type === 'Ready')?.status,
    ]),
    names.toSorted().map((name) => [`k3s-${name}`, 'True']),
  )
}

const unrelatedCluster = { name: 'other', cluster: { server: 'https://192.0.2.1' } }

export const docker: Steps = {
  async prepare(cluster) {
    const { lab } = cluster
    await installDocker(cluster, host)
    await isolateNetwork(lab.dir, stateOf(lab.dir))
    removeNameServers(lab, [host])
    const [release, work] = [lab.releases[0]!, cluster.pathOn(host, '/var/lib/image')]
    const folder = join(labFiles(lab.dir).k3s, release)
    for (const file of readdirSync(folder))
      cpSync(join(folder, file), join(work, file), { dereference: true })
    cpSync((await baseLayer(cluster.dir, await systemdImage(console.error, 13))).file, join(work, 'base.tar'))
    await cluster.sh(host, `tag=${release.replace('+', '-')}\n${buildImageScript}`)
    writeFileSync(join(cluster.dir, 'kubeconfig'), JSON.stringify({ clusters: [unrelatedCluster] }))
  },

  /** Checks that check mode and rejected settings create no Docker objects. */
  async guards(cluster) {
    const before = await listDockerObjects(cluster)
    assert.match(
      await play(cluster, 0, settings(cluster), '--check', '--diff'),
      /create from \S+ k3s-server-1/,
    )
    await rejects(cluster, {}, 'version')
    await rejects(
      cluster,
      { ...settings(cluster), k3s_docker_name: 'bridge' },
      'network bridge',
      'k3s_docker_name',
    )
    assert.match(
      await play(cluster, 2, { ...settings(cluster), k3s_docker_image: 'localhost:5999/none' }),
      /pull localhost:5999\/none/,
    )
    await changesNothing(cluster, command(cluster, { k3s_docker_name: 'bridge', k3s_docker_state: 'absent' }))
    assert.equal(await listDockerObjects(cluster), before)
    assert.match(
      await play(cluster, 2, { ...settings(cluster), k3s_docker_server_args: '--nope' }),
      /ends again and again/,
    )
    await play(cluster, 0, { k3s_docker_state: 'absent' })
    assert.equal(await listDockerObjects(cluster), before)
  },

  async create(cluster) {
    const vars = { ...settings(cluster), k3s_docker_agents: 1, k3s_docker_publish: '8080:30080' }
    await play(cluster, 0, vars)
    await checkNodes(cluster, 'server-1', 'agent-1')
    await changesNothing(cluster, command(cluster, vars))
    assert.match(await changesNothing(cluster, command(cluster, {})), /--context docker-k3s-server-1\b/)
    await rejects(cluster, { k3s_docker_servers: 3 }, 'servers 1')
    await rejects(cluster, { ...vars, k3s_docker_name: 'second' }, 'k3s-server-1', '6443')
  },

  /** Checks that a pod on a new agent is reachable on a published port, and that its disruption budget blocks scaling down. */
  async resize(cluster) {
    await play(cluster, 0, { k3s_docker_agents: 2 })
    await checkNodes(cluster, 'server-1', 'agent-1', 'agent-2')
    const image = await cluster.sh(host, "docker exec k3s-agent-2 ctr images ls -q | grep -m 1 'busybox:'")
    const serve = "sh -c 'echo hello >/dev/shm/index.html && exec httpd -f -p 80 -h /dev/shm'"
    const podOverrides = '{"spec":{"nodeName":"k3s-agent-2","terminationGracePeriodSeconds":1}}'
    await kubectl(
      cluster,
      `run web --image=${image} --labels=app=web --overrides='${podOverrides}' --command -- ${serve}`,
    )
    await kubectl(cluster, 'create service nodeport web --tcp=80 --node-port=30080')
    await kubectl(cluster, 'create poddisruptionbudget web --selector=app=web --min-available=1')
    await eventually(async () => {
      const response = await fetch(`http://${cluster.addressOf(host)}:8080/`, {
        signal: AbortSignal.timeout(5000),
      })
      assert.equal(await response.text(), 'hello\n')
    })
    assert.match(
      await play(cluster, 0, { k3s_docker_agents: 0 }, '--check', '--diff'),
      /remove k3s-agent-2, k3s-agent-1/,
    )
    assert.match(await play(cluster, 2, { k3s_docker_agents: 0, k3s_docker_timeout: 8 }), /Budget web/)
    await checkNodes(cluster, 'server-1', 'agent-1', 'agent-2')
    await kubectl(cluster, 'delete poddisruptionbudget web')
    await play(cluster, 0, { k3s_docker_agents: 1 })
    await checkNodes(cluster, 'server-1', 'agent-1')
  },

  /** Checks that a stopped container is restarted, and that a removed one rejoins under the same name. */
  async repair(cluster) {
    await cluster.sh(host, 'docker rm -fv k3s-agent-1 && docker stop k3s-server-1')
    await play(cluster, 0, { k3s_docker_agents: 1 })
    await checkNodes(cluster, 'server-1', 'agent-1')
  },

  async remove(cluster) {
    await play(cluster, 0, { k3s_docker_state: 'absent' })
    assert.equal(
      await cluster.sh(host, 'docker ps -aq; docker volume ls -q; docker network ls -q -f type=custom'),
      '',
    )
    const { clusters, users, contexts } = kubeconfig(cluster)
    assert.deepEqual([clusters, users, contexts], [[unrelatedCluster], [], []])
    await changesNothing(cluster, command(cluster, { k3s_docker_state: 'absent' }))
  },

  /** Creates a three-server cluster, and checks that it recovers from a Docker restart. */
  async etcd(cluster) {
    await play(cluster, 0, { ...settings(cluster), k3s_docker_servers: 3 })
    await checkNodes(cluster, 'server-1', 'server-2', 'server-3')
    await cluster.sh(host, 'systemctl restart docker')
    await play(cluster, 0, {})
    await eventually(() => checkNodes(cluster, 'server-1', 'server-2', 'server-3'))
    await play(cluster, 0, { k3s_docker_state: 'absent' })
  },

  /** Runs tsplay on the Docker host itself, as a non-root user. */
  async local(cluster) {
    for (const part of ['package.json', 'dist/runner', 'roles', 'playbooks'])
      cpSync(join(cluster.build.root, part), cluster.pathOn(host, `/opt/tsplay/${part}`), {
        recursive: true,
      })
    const tsplay =
      'cd /home/debian && runuser -u debian -- /opt/tsplay-lab/node /opt/tsplay/dist/runner/cli.cjs -i localhost, docker.yaml'
    await cluster.sh(
      host,
      `systemd-run --collect --unit local sh -c "$(cat <<'END'\n${tsplay} -e '${JSON.stringify(settings(cluster))}' >/root/log 2>&1\nEND\n)"`,
    )
    await eventually(async () => assert.match(await cluster.sh(host, 'cat /root/log'), /RECAP/))
    assert.match(await cluster.sh(host, 'cat /root/log'), /failed=0/)
    assert.match(
      await cluster.sh(host, 'cat /home/debian/.kube/config'),
      /server: https:\/\/127\.0\.0\.1:6443/,
    )
    assert.equal(await cluster.sh(host, 'docker port k3s-server-1'), '6443/tcp -> 127.0.0.1:6443')
    await cluster.sh(host, `${tsplay} -e k3s_docker_state=absent`)
  },
}
