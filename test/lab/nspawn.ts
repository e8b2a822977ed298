import { NODE_ON_HOST } from './paths.js'
import type { HostRecord } from './state.js'

/**
 * Returns the command that boots a host.
 * - CAP_SYS_TIME is dropped because the hosts share the machine's clock.
 * - If the controller does not run systemd, nothing can register the host or allocate a cgroup for it. The host then stays
 *   in the cgroup that it was started in (`--keep-unit`), and a reboot makes the command exit with code 133.
 */
export const nspawnCommand = (host: HostRecord, bridge: string, controllerHasSystemd: boolean): string[] => {
  const common = [
    'systemd-nspawn',
    '--quiet',
    '--settings=no',
    `--directory=${host.merged}`,
    `--machine=${host.machine}`,
    `--hostname=${host.name}`,
    '--register=no',
    `--network-bridge=${bridge}`,
    '--capability=all',
    '--drop-capability=CAP_SYS_TIME',
    '--resolv-conf=off',
    '--timezone=off',
    '--link-journal=no',
    '--console=read-only',
  ]
  const unit = controllerHasSystemd ? [] : ['--keep-unit']
  if (host.kind === 'busybox') return [...common, ...unit, '/sbin/init']
  return [
    ...common,
    ...unit,
    ...(host.kubelet ? kubeletOptions : []),
    `--bind-ro=${process.execPath}:${NODE_ON_HOST}`,
    '--boot',
  ]
}

const kubeletOptions = [
  // The kubelet reads OOM kills from the kernel log, which belongs to the whole machine.
  '--bind=/dev/null:/dev/kmsg',
  // runc creates a keyring for each container and, with cgroup v2, a BPF device filter.
  '--system-call-filter=@keyring bpf',
]
