import { readFile, writeFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, join, normalize } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type K3sHosts, k3sHosts } from '../../lab/k3s/hosts.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { watchDisks } from '../../lab/roles/disks.js'
import { readStatus } from '../../lab/roles/operations/status.js'
import {
  type ClusterInventory,
  changes,
  failures,
  play,
  readInventory,
  writeInventory,
} from '../../lab/roles/play.js'

const nodes = ['server-1', 'agent-1', 'agent-2', 'server-2']
const noChanges = Object.fromEntries(nodes.map((name) => [name, 0]))
let lab: Lab
let k3s: K3sHosts
let mirror: Server
let corrupt = false

/** Writes an inventory with one SQLite server, no token, agents that use distribution runtimes, and a mirror for k3s. */
const inventoryOf = (
  version: string,
  dockerHostVars: Record<string, unknown> = {},
  varsByHost: Record<string, Record<string, unknown>> = {},
  groupVars: Record<string, unknown> = {},
): string => {
  const inventory: ClusterInventory = readInventory(lab)
  const { server, agent } = inventory.k3s_cluster.children
  const crio = server.hosts['server-2']
  server.hosts = { 'server-1': { ...server.hosts['server-1'], ...varsByHost['server-1'] } }
  agent.hosts = {
    'agent-1': { ...agent.hosts['agent-1'], extra_agent_args: '--docker', ...dockerHostVars },
    'agent-2': { ...agent.hosts['agent-2'], container_runtime: 'containerd', ...varsByHost['agent-2'] },
    'server-2': { ...crio, container_runtime: 'crio', crio_packages: [] },
  }
  const { airgap_dir: _, token: __, ...vars } = inventory.k3s_cluster.vars
  const gateway = lab.hosts[0]!.address.replace(/\d+$/, '1')
  inventory.k3s_cluster.vars = {
    ...vars,
    k3s_version: version,
    k3s_mirror: `http://${gateway}:${(mirror.address() as AddressInfo).port}`,
    kubeconfig: join(lab.dir, 'kube', 'config'),
    registries_config_yaml: 'mirrors:\n  docker.io: { endpoint: ["https://mirror.example.com"] }\n',
    extra_service_envs: ['HTTPS_PROXY=http://me:hunter22@proxy.example.com'],
    ...groupVars,
  }
  return writeInventory(lab, 'runtimes', inventory)
}
/**
 * A fake CRI-O, because Debian has no package for it. Like the real one, it reports the cgroup driver that its service has loaded,
 * and responds only some time after starting. It tests the role's handling of CRI-O, not CRI-O itself.
 */
const crio = `#!/bin/sh
case "$*" in
  'status config') cat /run/crio-loaded ;;
  '')
    sleep 2
    cat /etc/crio/crio.conf /etc/crio/crio.conf.d/*.conf 2>/dev/null | grep '^cgroup_manager' | tail -n 1 >/run/crio-loaded
    mkdir -p /run/crio && : >/run/crio/crio.sock
    exec sleep infinity ;;
esac
`
const crioUnit =
  '[Service]\nExecStartPre=rm -f /run/crio-loaded\nExecStart=/usr/local/bin/crio\n[Install]\nWantedBy=multi-user.target\n'
const installFakeCrio = async (): Promise<void> => {
  const files = {
    '/usr/local/bin/crio': crio,
    '/etc/systemd/system/crio.service': crioUnit,
    '/etc/crio/crio.conf': '[crio.runtime]\ncgroup_manager = "cgroupfs"\n',
  }
  for (const [path, text] of Object.entries(files))
    await lab.exec(
      'server-2',
      `sudo mkdir -p /etc/crio && echo ${Buffer.from(text).toString('base64')} | base64 -d | sudo tee ${path}`,
    )
  await lab.exec('server-2', 'sudo chmod 755 /usr/local/bin/crio && sudo systemctl start crio')
}
const kubectl = async (args: string): Promise<string> =>
  (await lab.exec('server-1', `sudo k3s kubectl ${args}`)).stdout
/** A Deployment with enough replicas to put pods on every node. */
const deploymentManifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: busy, namespace: busy }
spec:
  replicas: 8
  selector: { matchLabels: { app: busy } }
  template:
    metadata: { labels: { app: busy } }
    spec: { containers: [{ name: a, image: a }] }
`
const resetHosts = () => Promise.all(nodes.map((name) => lab.fresh(name)))

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  await resetHosts()
  await installFakeCrio()
  mirror = createServer((request, response) => {
    const path = normalize(decodeURIComponent(request.url ?? '/'))
    readFile(join(lab.dir, 'k3s', path)).then(
      (body) =>
        response.end(corrupt && path.endsWith('/k3s') ? Buffer.concat([body, Buffer.from('x')]) : body),
      () => response.writeHead(404).end(),
    )
  })
  await new Promise<void>((resolve) => mirror.listen(0, resolve))
})

afterAll(async () => {
  await resetHosts()
  await new Promise((resolve) => mirror.close(resolve))
})

describe('distribution runtimes', () => {
  it('pass in check mode before they are installed', async () => {
    const checkRun = await play(inventoryOf('v1.33.10+k3s1'), 'cluster', '--check')
    expect(failures(checkRun)).toBe('')
  })

  it('produce Ready nodes whose kubelet and runtime use the same cgroup driver', async () => {
    const installed = await play(inventoryOf('v1.33.10+k3s1'), 'cluster')
    expect(failures(installed)).toBe('')
    const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')
    expect(stdout.match(/ Ready /g)).toHaveLength(4)
    const docker = await lab.exec('agent-1', "sudo docker info -f '{{.CgroupDriver}}'")
    expect(docker.stdout.trim()).toBe('systemd')
    const containerd = await lab.exec('agent-2', 'sudo containerd config dump | grep SystemdCgroup')
    expect(containerd.stdout).toMatch(/SystemdCgroup = true/)
    expect((await lab.exec('server-2', 'crio status config')).stdout).toBe('cgroup_manager = "systemd"\n')
    const crioConf = await lab.exec('server-2', 'cat /etc/crio/crio.conf')
    expect(crioConf.stdout).toContain('cgroup_manager = "cgroupfs"')
    expect(installed.output).not.toContain('hunter22')
    const secret = (await lab.exec('server-1', 'sudo cat /var/lib/rancher/k3s/server/token')).stdout.trim()
    expect(secret).toMatch(/^K10[0-9a-f]{64}::server:[0-9a-f]{32}$/)
    expect(installed.output).not.toContain(secret.slice(-32))
  })

  it('do not change on a second run', async () => {
    const again = await play(inventoryOf('v1.33.10+k3s1'), 'cluster')
    expect(failures(again)).toBe('')
    expect(changes(again)).toEqual(noChanges)
  })

  it('bypass the proxy for cluster addresses', async () => {
    const pid = '$(systemctl show -P MainPID k3s-agent)'
    const { stdout } = await lab.exec('agent-1', `sudo sh -c 'tr "\\0" "\\n" </proc/${pid}/environ'`)
    const unproxied = /^NO_PROXY=(.*)$/m.exec(stdout)?.[1]?.split(',')
    const addresses = nodes.map((name) => lab.hosts.find((host) => host.name === name)!.address)
    const clusterDestinations = ['10.42.0.0/16', '10.43.0.0/16', '.svc', '.cluster.local']
    expect(unproxied).toEqual(['localhost', '127.0.0.0/8', '::1', ...addresses, ...clusterDestinations])
  })

  const drain = ['-e', 'cgroup_driver_drain=true']
  const cgroupfs = { cgroup_driver: 'cgroupfs' }
  const expectRefusal = async (inventory: string, ...args: string[]): Promise<string> => {
    const touched = await watchDisks(lab, nodes)
    const serviceStartTimes = () =>
      Promise.all(
        nodes.map((name) =>
          lab.exec(name, 'systemctl show -P ActiveEnterTimestampMonotonic docker k3s k3s-agent'),
        ),
      )
    const before = await serviceStartTimes()
    const refused = await play(inventory, 'cluster', ...args)
    expect([refused.code, changes(refused)]).toEqual([2, noChanges])
    expect(await touched()).toEqual([])
    expect(await serviceStartTimes()).toEqual(before)
    return failures(refused)
  }

  it('refuse a driver change while pods are running, and change nothing', async () => {
    expect(await expectRefusal(inventoryOf('v1.33.10+k3s1', cgroupfs))).toMatch(
      /driver of docker would change while k3s runs.*cgroup_driver_drain: true/,
    )
    const planned = await play(inventoryOf('v1.33.10+k3s1', cgroupfs), 'cluster', '--check', ...drain)
    expect(planned.output).toMatch(/1\. drain agent-1.*2\. restart agent-1/)
  })

  it('refuse a runtime change while pods are running, before installing anything', async () => {
    const other = { 'server-1': { container_runtime: 'docker' }, 'agent-2': { container_runtime: 'k3s' } }
    const message = await expectRefusal(inventoryOf('v1.33.10+k3s1', {}, other))
    expect(message).toMatch(
      /on server-1: the runtime would change from k3s's own containerd to docker while k3s runs/,
    )
    expect(message).toMatch(
      /on agent-2: the runtime would change from \S*containerd.sock to k3s's own containerd while/,
    )
    expect((await lab.exec('server-1', 'command -v docker')).stdout).toBe('')
  })

  it('change their driver after a requested drain, and uncordon the node', async () => {
    const pods = () => kubectl('get pods -n busy -o wide --no-headers')
    await kubectl('create namespace busy')
    await lab.exec(
      'server-1',
      `echo ${Buffer.from(deploymentManifest).toString('base64')} | base64 -d >/tmp/busy.yaml`,
    )
    await kubectl('apply -f /tmp/busy.yaml')
    await expect.poll(pods, { timeout: 20_000 }).toMatch(/Running.* agent-1 /)
    const change = (docker: Record<string, unknown>) =>
      play(inventoryOf('v1.33.10+k3s1', docker), 'cluster', ...drain)
    const changed = await change(cgroupfs)
    expect(failures(changed)).toBe('')
    const order = changed.events.flatMap((event) =>
      event.type === 'host_finished' && event.result.status === 'changed' ? [event.task.name] : [],
    )
    expect(order.filter((name) => /^(Drain the node|Stop k3s|Restart Docker|Start k3s)$/.test(name))).toEqual(
      ['Drain the node', 'Stop k3s', 'Restart Docker', 'Start k3s'],
    )
    expect(await pods()).not.toMatch(/ agent-1 /)
    const driver = () => lab.exec('agent-1', "sudo docker info -f '{{.CgroupDriver}}'")
    expect((await driver()).stdout.trim()).toBe('cgroupfs')
    expect(await kubectl('get nodes --no-headers')).toMatch(/^agent-1 +Ready /m)
    expect(changes(await change(cgroupfs))).toMatchObject({ 'agent-1': 0 })
    expect(failures(await change({}))).toBe('')
    expect((await driver()).stdout.trim()).toBe('systemd')
    expect(await kubectl('get nodes --no-headers')).not.toContain('SchedulingDisabled')
    await kubectl('delete namespace busy')
  })

  it('add the cluster to the controller kubeconfig under its name', async () => {
    const text = await readFile(join(lab.dir, 'kube', 'config'), 'utf8')
    expect(text).toMatch(/current-context: tsplay-lab/)
    expect(text).toContain(`server: https://${lab.hosts[0]!.address}:6443`)
  })

  it('preserve existing settings', async () => {
    const conf = await lab.exec('agent-2', 'cat /etc/containerd/config.toml')
    expect(conf.stdout).toContain('path = "/var/lib/containerd/opt"')
  })
})

describe('a download', () => {
  it('with a wrong checksum keeps the old binary', async () => {
    corrupt = true
    const failed = await play(inventoryOf('v1.34.2+k3s1'), 'cluster')
    corrupt = false
    expect(failed.code).toBe(2)
    expect(failures(failed)).toMatch(/sha-?256|checksum/i)
    expect((await lab.exec('server-1', 'k3s --version')).stdout).toContain('v1.33.10+k3s1')
  })

  it('of a different version replaces the binary on all nodes', async () => {
    const managedFiles = ['registries.yaml', 'config.yaml.d/05-tsplay-host.yaml']
    const path = (name: string) => `/etc/rancher/k3s/${name}`
    const hostDropIn = '# Kept by tsplay from the inventory.\\nprotect-kernel-defaults: true\\n'
    const userRegistries = 'mirrors: { mine: {} }'
    await lab.exec('agent-2', `printf '${hostDropIn}' | sudo tee ${path(managedFiles[1]!)}`)
    await lab.exec('agent-1', `echo '${userRegistries}' | sudo tee ${path(managedFiles[0]!)}`)
    const upgraded = await play(
      inventoryOf('v1.34.2+k3s1', {}, {}, { registries_config_yaml: null }),
      'cluster',
    )
    expect(failures(upgraded)).toBe('')
    const listRemaining = (name: string) =>
      lab.exec(name, `cd /etc/rancher/k3s && sudo ls ${managedFiles.join(' ')} 2>/dev/null`)
    expect((await listRemaining('agent-2')).stdout).toBe('')
    expect((await listRemaining('server-1')).stdout).toBe('')
    expect((await lab.exec('agent-1', `sudo cat ${path(managedFiles[0]!)}`)).stdout).toBe(
      `${userRegistries}\n`,
    )
    const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')
    expect(stdout.match(/ Ready .* v1\.34\.2\+k3s1/g)).toHaveLength(4)
  })
})

describe('the effective runtime configuration', () => {
  const noRegistries = { registries_config_yaml: null }

  it('is verified after k3s starts, and includes the NVIDIA runtime after a restart', async () => {
    const userConfig = '/etc/rancher/k3s/config.yaml.d/99-mine.yaml'
    await k3s.sh('agent-2', `echo 'kubelet-arg: [cgroup-driver=cgroupfs]' >${userConfig}`)
    const early = await play(
      inventoryOf('v1.34.2+k3s1', {}, {}, noRegistries),
      'cluster',
      '--limit',
      'agent-2',
    )
    expect(failures(early)).toContain('the cgroup driver of containerd would change while k3s runs')
    expect(changes(early)).toEqual({ 'agent-2': 0 })
    // A setting that is created during service startup cannot be detected in advance.
    const lateDropIn = '/etc/systemd/system/k3s-agent.service.d/late.conf'
    k3s.write('agent-2', lateDropIn, `[Service]\nExecStartPre=/bin/cp /root/mine.yaml ${userConfig}\n`)
    await k3s.sh('agent-2', `mv ${userConfig} /root/mine.yaml; systemctl daemon-reload`)
    const runtime = '/usr/local/nvidia/toolkit/nvidia-container-runtime'
    await k3s.sh(
      'server-1',
      `mkdir -p ${dirname(runtime)} && printf '#!/bin/sh\n' >${runtime} && chmod +x ${runtime}`,
    )
    const ran = await play(
      inventoryOf('v1.34.2+k3s1', {}, { 'server-1': { nvidia_runtime: true } }, noRegistries),
      'cluster',
    )
    expect(failures(ran)).toMatch(
      /on agent-2: kubelet uses the cgroup driver cgroupfs, but containerd uses systemd, so pods would not start\. Remove cgroup-driver/,
    )
    expect(changes(ran)).toMatchObject({ 'agent-1': 0 })
    const { status } = await readStatus(lab.dir, (...words) =>
      play(inventoryOf('v1.34.2+k3s1'), 'status', ...words),
    )
    expect(status.hosts.map(({ host, problems }) => [host, problems])).toEqual(
      expect.arrayContaining([
        ['agent-1', []],
        ['agent-2', expect.arrayContaining(['kubelet uses the cgroup driver cgroupfs, the runtime systemd'])],
      ]),
    )
    const config = await k3s.sh('server-1', 'cat /var/lib/rancher/k3s/agent/etc/containerd/config.toml')
    expect(config.text).toContain(`BinaryName = "${runtime}"`)
    await k3s.sh('agent-2', `rm ${userConfig} ${lateDropIn}; systemctl daemon-reload`)
  })

  it('includes the NVIDIA RuntimeClass, which the role adds only if k3s lacks it', async () => {
    const path = join(lab.dir, 'runtimes-play.yaml')
    await writeFile(path, '- hosts: server-1\n  become: true\n  roles: [container_runtime]\n')
    const runAndCountChanges = async (version: string) =>
      changes(
        await play(inventoryOf(version, {}, { 'server-1': { nvidia_runtime: true } }, noRegistries), path),
      )
    const handler = () => kubectl('get runtimeclass nvidia -o jsonpath={.handler}')
    const manifest = 'ls /var/lib/rancher/k3s/server/manifests/tsplay-runtime-class.yaml'
    expect(await handler()).toBe('nvidia')
    await kubectl('delete runtimeclass nvidia')
    expect(await runAndCountChanges('v1.28.15+k3s1')).toEqual({ 'server-1': 1 })
    await expect.poll(handler, { timeout: 20_000 }).toBe('nvidia')
    expect(await runAndCountChanges('v1.28.15+k3s1')).toEqual({ 'server-1': 0 })
    expect(await runAndCountChanges('v1.34.2+k3s1')).toEqual({ 'server-1': 1 })
    expect((await k3s.sh('server-1', manifest)).code).not.toBe(0)
  })
})

describe('a runtime', () => {
  it('replaces another runtime after the node is drained', async () => {
    const inventory = inventoryOf('v1.34.2+k3s1', {}, { 'agent-2': { container_runtime: 'k3s' } })
    const limited = ['--limit', 'agent-2', '-e', 'cgroup_driver_drain=true']
    const changed = await play(inventory, 'cluster', ...limited)
    expect(failures(changed)).toBe('')
    expect(changed.output).toContain('Drain the node')
    const config = await lab.exec('agent-2', 'sudo cat /etc/rancher/k3s/config.yaml')
    expect(config.stdout).not.toContain('container-runtime-endpoint')
    expect(await kubectl('get nodes --no-headers')).toMatch(/^agent-2 +Ready /m)
    expect(changes(await play(inventory, 'cluster', ...limited))).toEqual({ 'agent-2': 0 })
  })

  it('has its original settings and no pods after a reset', async () => {
    const crioFile = '/etc/crio/crio.conf.d/99-tsplay-k3s.conf'
    const read = async () => {
      const checkCommands = {
        'agent-1': 'cat /etc/docker/daemon.json',
        'agent-2': 'dpkg -V containerd',
        'server-2': `cat ${crioFile}`,
      }
      const all = await Promise.all(
        Object.entries(checkCommands).map(([name, command]) => k3s.sh(name, `${command} 2>/dev/null`)),
      )
      return all.map(({ text }) => text)
    }
    const inventory = inventoryOf('v1.34.2+k3s1')
    // `dpkg -V` lists the package's modified files.
    expect(await read()).toEqual([
      expect.stringContaining('native.cgroupdriver=systemd'),
      expect.stringContaining('/etc/containerd/config.toml'),
      expect.stringContaining('cgroup_manager'),
    ])
    const containers = `tar c /etc/hostname | docker import - image && docker create --name other image x &&
      docker create --name pod --label io.kubernetes.pod.uid=1 image x`
    expect(await k3s.sh('agent-1', containers)).toMatchObject({ code: 0 })
    expect(failures(await play(inventory, 'reset', '-e', 'confirm=tsplay-lab'))).toBe('')
    expect((await k3s.sh('agent-1', 'docker ps --all --format {{.Names}}')).text).toBe('other\n')
    expect(await read()).toEqual(['', '', ''])
    expect((await k3s.sh('agent-2', 'ls /etc/containerd')).text).toBe('config.toml\n')
  })
})
