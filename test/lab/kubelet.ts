import { existsSync, mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { currentMounts, removeTree } from './mounts.js'
import { hostFiles } from './paths.js'
import { runOrThrow } from './run.js'

/**
 * Runs early in each boot. It remounts the cgroups read-write: systemd-nspawn mounts them read-only, but the kubelet creates
 * cgroups. The kubelet also sets machine-wide sysctls, so files with the values it expects are bind-mounted over them.
 */
const SCRIPT = `#!/bin/sh
for dir in /sys/fs/cgroup/*/; do mount -o remount,bind,rw "$dir"; done
mkdir -p /run/lab-sysctl
set -- vm/overcommit_memory 1 vm/panic_on_oom 0 kernel/panic 10 kernel/panic_on_oops 1 \\
  kernel/keys/root_maxkeys 1000000 kernel/keys/root_maxbytes 25000000
while [ $# -gt 0 ]; do
  file=/run/lab-sysctl/$(echo "$1" | tr / .)
  echo "$2" >"$file"
  mount --bind "$file" "/proc/sys/$1"
  shift 2
done
`

const UNIT = `[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/sbin/lab-kubelet
`

const K3S_DATA_DIR = '/var/lib/rancher/k3s/data'

/** A runc wrapper. Without CAP_SYS_RESOURCE on the machine, a container cannot have a lower oom_score_adj than its host. */
const RUNC = `#!/bin/sh
bundle= previous=
for word; do
  if [ "$previous" = --bundle ]; then bundle=$word; fi
  previous=$word
done
if [ -n "$bundle" ]; then sed -i 's/"oomScoreAdj": *-[0-9]*/"oomScoreAdj":0/' "$bundle/config.json"; fi
exec ${K3S_DATA_DIR}/current/bin/runc "$@"
`

/**
 * k3s searches data/cni first for binaries. That directory appears when k3s unpacks itself, also after a reset. The wrapper is
 * only copied while k3s is enabled, so that the copy cannot race with a reset that deletes the directory.
 */
const RUNC_UNIT = `[Unit]
ConditionCapability=!CAP_SYS_RESOURCE
[Service]
ExecStart=/bin/sh -c 'while sleep 1; do [ ! -d ${K3S_DATA_DIR}/cni ] || [ -e ${K3S_DATA_DIR}/cni/runc ] || ! ls /etc/systemd/system/*.wants/k3s* >/dev/null 2>&1 || cp /usr/local/lib/lab-runc ${K3S_DATA_DIR}/cni/runc; done'
Restart=always
[Install]
WantedBy=multi-user.target
`

/** Installs the boot-time services that a real kubelet needs into a host's file system. */
export const seedKubelet = (root: string): void => {
  const put = (path: string, text: string, mode: number): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text, { mode })
  }
  put('usr/local/sbin/lab-kubelet', SCRIPT, 0o755)
  put('etc/systemd/system/lab-kubelet.service', UNIT, 0o644)
  put('usr/local/lib/lab-runc', RUNC, 0o755)
  put('etc/systemd/system/lab-runc.service', RUNC_UNIT, 0o644)
  enable(root, 'lab-kubelet', 'sysinit')
  enable(root, 'lab-runc', 'multi-user')
}

const enable = (root: string, service: string, target: string): void => {
  const wants = join(root, `etc/systemd/system/${target}.target.wants`)
  mkdirSync(wants, { recursive: true })
  symlinkSync(`../${service}.service`, join(wants, `${service}.service`))
}

/** Bind-mounts a plain directory over the host's /var/lib, because containers need overlayfs, which cannot be nested. */
export const mountDisk = async (dir: string, name: string): Promise<void> => {
  const { merged, disk } = hostFiles(dir, name)
  const mountPoint = join(merged, 'var/lib')
  if (currentMounts(mountPoint).length > 0) return
  if (!existsSync(disk)) {
    await removeTree(`${disk}.half`)
    await runOrThrow('cp', ['-a', mountPoint, `${disk}.half`])
    renameSync(`${disk}.half`, disk)
  }
  await runOrThrow('mount', ['--bind', disk, mountPoint])
}
