import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { type K3sHosts, k3sHosts } from '../../lab/k3s/hosts.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { changes, failures, type PlayResult, play } from '../../lab/roles/play.js'

const nodes = ['agent-1', 'agent-2']
let lab: Lab
let k3s: K3sHosts

/** Runs node_prep on a host, with variables that simulate hardware or an OS that the lab does not have. */
const runNodePrep = (name: string, vars: Record<string, unknown>): Promise<PlayResult> => {
  const path = join(lab.dir, `node-prep-${name}.yaml`)
  const tasks = [{ include_role: { name: 'node_prep' }, vars }]
  writeFileSync(
    path,
    stringify([{ hosts: name, become: true, gather_facts: true, roles: ['k3s_cluster'], tasks }]),
  )
  return play(lab.inventoryPath, path)
}
const readBootId = async (name: string): Promise<string> =>
  (await k3s.sh(name, 'cat /proc/sys/kernel/random/boot_id')).text.trim()
/** Returns the number of reboots in a run. */
const countReboots = ({ events }: PlayResult): number =>
  events.filter(
    (event) =>
      event.type === 'host_finished' && event.task.module === 'reboot' && event.result.status === 'changed',
  ).length

beforeAll(async () => {
  lab = openLab(ourLabDir())
  k3s = k3sHosts(lab)
  await Promise.all(nodes.map((name) => lab.fresh(name)))
})
afterAll(() => Promise.all(nodes.map((name) => lab.fresh(name))))

it('reboots a Raspberry Pi only once after changing cmdline.txt, even if the change has no effect', async () => {
  const file = '/boot/firmware/cmdline.txt'
  k3s.write('agent-1', file, 'console=tty1 root=PARTUUID=1 rootwait\n', 0o644)
  const before = await readBootId('agent-1')
  // Simulate firmware that honours the file, and firmware that ignores it.
  const honouringFirmware = {
    node_prep_is_pi: true,
    node_prep_has_memory_cgroup: `<%= facts.boot_id !== '${before}' %>`,
  }
  const ignoringFirmware = {
    node_prep_is_pi: true,
    node_prep_has_memory_cgroup: false,
    node_prep_cmdline_enables_memory: `<%= facts.boot_id !== '${before}' %>`,
  }
  const prepared = await runNodePrep('agent-1', honouringFirmware)
  expect(failures(prepared)).toBe('')
  expect([countReboots(prepared), (await readBootId('agent-1')) === before]).toEqual([1, false])
  expect((await k3s.sh('agent-1', `cat ${file}`)).text).toBe(
    'console=tty1 root=PARTUUID=1 rootwait cgroup_memory=1 cgroup_enable=memory\n',
  )
  expect((await k3s.sh('agent-1', 'cat /etc/rancher/k3s/.tsplay-host')).text).toMatch(
    /^boot \S+cmdline\.txt [0-9a-f]{64}$/m,
  )
  const again = await runNodePrep('agent-1', honouringFirmware)
  expect([failures(again), changes(again)]).toEqual(['', { 'agent-1': 0 }])
  const ineffectiveRun = await runNodePrep('agent-1', ignoringFirmware)
  expect(failures(ineffectiveRun)).toMatch(
    /does not account for memory, though it was started with: .*rpi-eeprom-update/,
  )
  expect(countReboots(ineffectiveRun)).toBe(0)
})

it('disables nm-cloud-setup on an old RHEL and reboots once', async () => {
  const unit = '[Service]\nType=oneshot\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n'
  k3s.write('agent-2', '/etc/systemd/system/nm-cloud-setup.service', unit, 0o644)
  k3s.write(
    'agent-2',
    '/etc/systemd/system/nm-cloud-setup.timer',
    '[Timer]\nOnBootSec=1h\n[Install]\nWantedBy=timers.target\n',
    0o644,
  )
  await k3s.sh('agent-2', 'systemctl enable --now nm-cloud-setup.service nm-cloud-setup.timer')
  const rhel = (version: string) => ({ family: 'redhat', id: 'rocky', version, major: '8' })
  const newer = await runNodePrep('agent-2', { node_prep_os: rhel('8.10') })
  expect([failures(newer), countReboots(newer)]).toEqual(['', 0])
  const before = await readBootId('agent-2')
  const prepared = await runNodePrep('agent-2', { node_prep_os: rhel('8.3') })
  expect(failures(prepared)).toBe('')
  expect([countReboots(prepared), (await readBootId('agent-2')) === before]).toEqual([1, false])
  const enabled = await k3s.sh('agent-2', 'systemctl is-enabled nm-cloud-setup.service nm-cloud-setup.timer')
  expect(enabled.text).toBe('disabled\ndisabled\n')
  expect((await k3s.sh('agent-2', 'grep ^unit /etc/rancher/k3s/.tsplay-host')).text).toBe(
    'unit nm-cloud-setup.service\nunit nm-cloud-setup.timer\n',
  )
  const again = await runNodePrep('agent-2', { node_prep_os: rhel('8.3') })
  expect([failures(again), changes(again)]).toEqual(['', { 'agent-2': 0 }])
})

it('turns swap off on request', async () => {
  // The machine has no swap, so mount fake files over /proc/swaps and /proc/meminfo. A fake swapoff unmounts them.
  const swaps = 'Filename Type Size Used Priority\n/dev/sdz partition 1048576 0 -2\n'
  k3s.write('agent-2', '/root/swaps', swaps)
  const swapoff = '#!/bin/sh\numount /proc/swaps /proc/meminfo && echo "$@" >/root/off\n'
  k3s.write('agent-2', '/usr/local/sbin/swapoff', swapoff, 0o755)
  await k3s.sh(
    'agent-2',
    `sed 's/^SwapTotal:.*/SwapTotal: 1048576 kB/' /proc/meminfo >/root/meminfo
for name in swaps meminfo; do mount --bind /root/$name /proc/$name; done
echo '/dev/sdz none swap sw 0 0' >>/etc/fstab`,
  )
  const swapOffVars = { node_prep_swap_off: true }
  expect(failures(await runNodePrep('agent-2', {}))).toBe('')
  expect((await k3s.sh('agent-2', 'cat /root/off')).code).not.toBe(0)
  expect(failures(await runNodePrep('agent-2', swapOffVars))).toBe('')
  expect((await k3s.sh('agent-2', 'cat /root/off; grep sdz /etc/fstab')).text).toBe(
    '-a\n# /dev/sdz none swap sw 0 0\n',
  )
  expect(changes(await runNodePrep('agent-2', swapOffVars))).toEqual({ 'agent-2': 0 })
})

it('check mode predicts the edit and the reboot of a new Raspberry Pi', async () => {
  await lab.fresh('agent-1')
  k3s.write('agent-1', '/boot/firmware/cmdline.txt', 'console=tty1 rootwait\n', 0o644)
  const path = join(lab.dir, 'node-prep-check.yaml')
  // The host's own view of the kernel's controllers lacks `memory`.
  await k3s.sh(
    'agent-1',
    `for file in /proc/cgroups /sys/fs/cgroup/cgroup.controllers; do
      [ ! -e $file ] || { copy=$(mktemp) && sed s/memory/other/ $file >$copy && mount --bind $copy $file; }
    done`,
  )
  const roles = ['k3s_cluster', 'node_prep', 'cgroup_driver']
  writeFileSync(path, stringify([{ hosts: 'agent-1', become: true, gather_facts: true, roles }]))
  const checked = await play(lab.inventoryPath, path, '--check', '-e', '{ "node_prep_is_pi": true }')
  expect(failures(checked)).toBe('')
  expect(checked.output).toMatch(/Enable memory accounting on the kernel command line.*Reboot the host/s)
})
