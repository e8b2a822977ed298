import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { k3sHosts } from '../../../lab/k3s/hosts.js'
import { openLab } from '../../../lab/lab.js'
import { ourLabDir } from '../../../lab/ours.js'
import { changes, failures, play, readInventory, writeInventory } from '../../../lab/roles/play.js'

// Three servers of the stand-in, with Debian's containerd.
const servers = ['server-1', 'server-2', 'server-3']
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
/** A release without the stand-in's images, which a real containerd cannot import. */
const release = join(lab.dir, 'without-images')
const file = '/etc/containerd/config.toml'
const runc = 'plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc'
const sh = async (host: string, script: string): Promise<string> => (await k3s.sh(host, script)).text.trim()
const pids = (unit: string) =>
  Promise.all(servers.map((host) => sh(host, `systemctl show -P MainPID ${unit}`)))

function inventoryOf(vars: object): string {
  const inventory = readInventory(lab)
  inventory.k3s_cluster.children.agent.hosts = {}
  Object.assign(inventory.k3s_cluster.vars, { container_runtime: 'containerd', airgap_dir: release, ...vars })
  return writeInventory(lab, 'containerd', inventory)
}
const cluster = (vars: object, ...args: string[]) => play(inventoryOf(vars), 'cluster', ...args)

const commented = `version = 2

[${runc}]
  runtime_type = "io.containerd.runc.v2"

[${runc}.options] # same driver as the kubelet
  SystemdCgroup = true
`

beforeAll(async () => {
  cpSync(join(lab.dir, 'k3s', lab.releases[0]!), release, {
    recursive: true,
    filter: (path) => !path.includes('-images-'),
  })
  await Promise.all(servers.map((name) => lab.fresh(name)))
  const path = join(lab.dir, 'containerd-play.yaml')
  writeFileSync(path, JSON.stringify([{ hosts: 'server', become: true, roles: ['container_runtime'] }]))
  expect(failures(await play(inventoryOf({}), path))).toBe('')
})
afterAll(() => Promise.all(servers.map((name) => lab.fresh(name))))

describe('the configuration of containerd', () => {
  it('is kept if containerd rejects the new one, and its passwords are not shown', async () => {
    const invalid = `${commented}[plugins."io.containerd.grpc.v1.cri".registry.configs.a]\nauth = { password = "hunter22" }\n[debug]\nuid = "root"\n`
    k3s.write('server-1', file, invalid)
    const refused = await cluster({}, '--limit', 'server-1', '--diff', '-vvv')
    expect(failures(refused)).toContain('Let containerd validate its new configuration on server-1')
    expect(refused.output.includes("Can't convert root")).toBe(true)
    expect(refused.output.includes('hunter22')).toBe(false)
    expect(await sh('server-1', `ls -A /etc/containerd; cat ${file}`)).toBe(`config.toml\n${invalid.trim()}`)
  })

  it('stays valid with comments after headings, inline tables, dotted keys and CRLF', async () => {
    const inline = `version = 2\nplugins."io.containerd.grpc.v1.cri" = { max_concurrent_downloads = 7, containerd.runtimes.runc.options = { SystemdCgroup = false } } # mine\n`
    const texts = [commented, inline, commented.replaceAll('\n', '\r\n')]
    for (const [at, host] of servers.entries()) k3s.write(host, file, texts[at]!)
    await sh('server-3', `chmod 600 ${file}`)
    expect(failures(await cluster({}))).toBe('')
    for (const host of servers)
      expect(await sh(host, 'systemctl is-active containerd && containerd config dump')).toMatch(
        /^active.*conf_dir = "\/var\/lib\/rancher.*SystemdCgroup = true/s,
      )
    expect(await sh('server-1', `cat ${file}`)).toContain(commented)
    expect(await sh('server-2', `cat ${file}; containerd config dump`)).toMatch(
      /# mine.*max_concurrent_downloads = 7/s,
    )
    expect(await sh('server-3', `stat -c %a ${file}`)).toBe('600')
  })
})

describe('in a running cluster', () => {
  const changed = { containerd_cni_bin_dir: '/opt/other/bin' }

  it('a runtime that fails to restart ends the run before the next server', async () => {
    const dropIn = '/etc/systemd/system/containerd.service.d/broken.conf'
    await sh(
      'server-2',
      `mkdir -p $(dirname ${dropIn}); printf '[Service]\\nExecStartPre=/bin/false\\n' >${dropIn}; systemctl daemon-reload`,
    )
    const [before, k3sBefore] = await Promise.all([pids('containerd'), pids('k3s')])
    expect(failures(await cluster(changed))).toMatch(/^[^\n]*Restart containerd on server-2/)
    const after = await pids('containerd')
    expect([after[0] === before[0], after[2] === before[2]]).toEqual([false, true])
    await sh('server-2', `rm ${dropIn}; systemctl daemon-reload; systemctl reset-failed containerd`)
    const finished = await cluster(changed)
    expect([failures(finished), changes(finished)['server-1']]).toEqual(['', 0])
    expect(await sh('server-3', 'containerd config dump')).toContain(changed.containerd_cni_bin_dir)
    expect([(await pids('containerd'))[2] === before[2], await pids('k3s')]).toEqual([false, k3sBefore])
  })

  it('a server is stopped for a new cgroup driver only if etcd can spare it', async () => {
    const vars = { ...changed, cgroup_driver: 'cgroupfs', cgroup_driver_drain: true }
    await sh('server-3', 'systemctl stop k3s')
    const [before] = await pids('k3s')
    const refused = await cluster(vars, '--limit', 'server-1')
    expect(failures(refused)).toContain('server-1 cannot be stopped now: etcd also needs server-3')
    expect((await pids('k3s'))[0]).toBe(before)
    await sh('server-3', 'systemctl start k3s')
    expect(failures(await cluster(vars, '--limit', 'server-1'))).toBe('')
    expect(await sh('server-1', 'containerd config dump')).not.toContain('SystemdCgroup = true')
    expect(await sh('server-1', 'k3s kubectl get node server-1 --no-headers')).toMatch(/ Ready /)
  })
})
