import { describe, expect, it } from 'vitest'
import { watchDisks } from '../../../lab/roles/disks.js'
import {
  hosts,
  listRemainingPods,
  type OperatedCluster,
  servers,
  startPods,
} from '../../../lab/roles/operations/cluster.js'
import { changes, failures, type PlayResult } from '../../../lab/roles/play.js'

const cmdlineFile = '/boot/firmware/cmdline.txt'
/** Prints the files and the sysctl that node_prep set. */
const printPreparedState =
  'ls /etc/sysctl.d/90-tsplay-k3s.conf /etc/modules-load.d/tsplay-k3s.conf 2>/dev/null; sysctl -n net.ipv4.ip_forward'

/** Tests reset.yaml, which destroys the cluster. IP forwarding was off on agent-1 before the installation. */
export const describeReset = (cluster: OperatedCluster): void => {
  const { lab, k3s } = cluster
  const reset = (...args: string[]): Promise<PlayResult> =>
    cluster.run('reset', '-e', 'confirm=tsplay-lab', ...args)

  describe('a reset of some hosts', () => {
    it('is refused for nodes that still belong to the remaining cluster', async () => {
      const touched = await watchDisks(lab, hosts)
      for (const name of ['server-2', 'agent-1']) {
        const refused = await reset('--limit', name)
        expect(refused.code).toBe(2)
        expect(failures(refused)).toMatch(/still a node of the remaining cluster.*remove-node\.yaml/)
      }
      expect(await touched()).toEqual([])
      expect(await cluster.ready()).toEqual([...hosts].sort())
    })

    it('works for a node that was deleted from the cluster, and restores its original settings', async () => {
      const files = `mkdir -p /boot/firmware; echo before >${cmdlineFile}.before-tsplay; echo after >${cmdlineFile}`
      const record = `echo "boot ${cmdlineFile} $(sha256sum <${cmdlineFile} | cut -d ' ' -f 1)" >>/etc/rancher/k3s/.tsplay-host`
      expect((await k3s.sh('agent-1', `${files}; ${record}; ${printPreparedState}`)).text).toMatch(
        /sysctl\.d.*\n1\n$/,
      )
      await cluster.kubectl('delete node agent-1')
      const done = await reset('--limit', 'agent-1')
      expect(failures(done)).toBe('')
      expect(
        (await k3s.sh('agent-1', `ls -d /etc/rancher /var/lib/rancher; ls ${cmdlineFile}.before-tsplay`))
          .text,
      ).not.toMatch(/^\//m)
      expect((await k3s.sh('agent-1', `${printPreparedState}; cat ${cmdlineFile}`)).text).toBe('0\nbefore\n')
      expect(await cluster.ready()).toEqual(servers)
    })
  })

  describe('a reset of all hosts', () => {
    /** The unit of an agent that another playbook has installed. */
    const foreignUnit = '/etc/systemd/system/k3s-node.service'
    const createForeignState = [
      'mkdir -p /srv/data "/var/lib/kubelet/pods/x/a volume" /var/lib/kubelet/pods/y /etc/cni/net.d',
      'echo precious >/srv/data/file',
      'echo theirs >/etc/cni/net.d/10-other.conf',
      'echo precious >/var/lib/rancher/k3s/mine',
      `printf '[Service]\\nExecStart=/usr/local/bin/k3s agent --server https://127.0.0.1:1 --token x\\n[Install]\\nWantedBy=multi-user.target\\n' >${foreignUnit}`,
      'systemctl enable --now k3s-node 2>/dev/null',
      'mount --bind /srv/data "/var/lib/kubelet/pods/x/a volume"',
      'mount -t tmpfs tmpfs /var/lib/kubelet/pods/y',
      'cd /var/lib/kubelet/pods/y && (setsid sleep 600 >/dev/null 2>&1 &)',
      'iptables -N KUBE-LEFT && iptables -A INPUT -j KUBE-LEFT',
      `iptables -A INPUT -m comment --comment "KUBE-ROUTER rule to explicitly ACCEPT traffic" -j ACCEPT`,
      'iptables -A INPUT -p tcp --dport 9999 -m comment --comment "like KUBE-LEFT and CNI-" -j ACCEPT',
    ]
    /** Simulates a volume whose server is down, so that unmounting it hangs. */
    const makeUnmountHang = [
      'mkdir -p /var/lib/kubelet/pods/z/far',
      'mount -t tmpfs tmpfs /var/lib/kubelet/pods/z/far',
      'echo precious >/var/lib/kubelet/pods/z/far/file',
      `printf '#!/bin/sh\\ncase "$*" in */far) exec sleep 100 ;; esac\\nexec /usr/bin/umount "$@"\\n' >/usr/local/sbin/umount`,
      'chmod +x /usr/local/sbin/umount',
    ]

    it('rejects an unknown item in k3s_reset_keep', async () => {
      const refused = await reset('-e', '{"k3s_reset_keep":["log"]}')
      expect(failures(refused)).toContain(
        'unknown items in k3s_reset_keep or k3s_reset_also: log. Nothing was removed',
      )
      expect(await cluster.ready()).toEqual(servers)
    })

    it('keeps mounted data and unrelated files, and lists the leftovers by category', async () => {
      expect((await k3s.sh('server-2', createForeignState.join(' && '))).text).toBe('')
      await k3s.sh('server-2', startPods)
      expect((await k3s.sh('server-3', makeUnmountHang.join(' && '))).text).toBe('')
      const done = await reset('-e', 'k3s_umount_timeout=1')
      expect(failures(done)).toBe(
        'Check that nothing is left on server-3: not removed from this host: files: /var/lib/kubelet; mounts: /var/lib/kubelet/pods/z/far. Stop what uses these, and try again',
      )
      const file = '/var/lib/kubelet/pods/z/far/file'
      expect((await k3s.sh('server-3', `cat ${file}; /usr/bin/umount ${file.slice(0, -5)}`)).text).toBe(
        'precious\n',
      )
      expect(
        (
          await k3s.sh(
            'server-2',
            'cat /srv/data/file /etc/cni/net.d/10-other.conf /var/lib/rancher/k3s/mine',
          )
        ).text,
      ).toBe('precious\ntheirs\nprecious\n')
      expect((await k3s.sh('server-2', listRemainingPods)).text).toBe(' 6003')
      expect(done.output).toContain(
        'cni /etc/cni/net.d. To remove an item, add its first word to k3s_reset_also',
      )
      expect((await k3s.sh('server-2', 'ls -d /var/lib/kubelet /etc/rancher')).code).not.toBe(0)
      const rules = (await k3s.sh('server-2', 'iptables-save')).text
      expect(rules).toContain('like KUBE-LEFT and CNI-')
      expect(rules).not.toMatch(/:KUBE-|-j KUBE-|KUBE-ROUTER/)
      const service = `systemctl is-active k3s-node; ls ${foreignUnit}; pgrep -f 'k3s agent'`
      expect((await k3s.sh('server-2', service)).text).toMatch(/^inactive\nls: [^\n]*\n$/)
    })

    it('is completed by a second run, after which only k3s_reset_also changes anything', async () => {
      expect(failures(await reset())).toBe('')
      expect(Math.max(...Object.values(changes(await reset())))).toBe(0)
      const resetWithCni = await reset('-e', '{"k3s_reset_also":["cni"]}')
      expect(failures(resetWithCni)).toBe('')
      expect(changes(resetWithCni)).toMatchObject({ 'server-1': 0, 'server-2': 1 })
      expect((await k3s.sh('server-2', 'ls /etc/cni/net.d')).code).not.toBe(0)
    })
  })
}
