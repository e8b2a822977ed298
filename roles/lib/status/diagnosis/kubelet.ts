import { commandText } from 'tsplay/kit'

/** The errors with which a kubelet ends at each start, and their remedies. */
const knownErrors = (): readonly (readonly [RegExp, string])[] => [
  [/running with swap on is not supported/i, 'swap is on again: turn it off, also in /etc/fstab'],
  [
    /cgroup driver.* is different from/,
    'the runtime has another cgroup driver than the kubelet: undo the change of its configuration',
  ],
  [
    /not run on a host using cgroup v1/,
    'this version needs cgroup v2: boot the host with it, or set failCgroupV1: false in kubeadm_kubelet_config',
  ],
  [
    /inotify.*(too many open files|no space left)/,
    'the host is out of inotify watches: raise fs.inotify.max_user_instances and max_user_watches',
  ],
  [
    /bootstrap-kubelet\.conf: no such file/,
    `the certificate of the kubelet is missing or expired: run ${commandText('certificates', { rotate: true })}`,
  ],
]

export const kubeletCause = (error: string): string | null =>
  knownErrors().find(([pattern]) => pattern.test(error))?.[1] ?? null
