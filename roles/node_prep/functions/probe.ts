import { pure } from 'tsplay'
import type { Settings, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Parses the output of probe.sh. The first word of a line is the kind of finding. */
function readProbe(result: TaskResult | undefined) {
  const lines = (result?.stdout_lines ?? []).map((line) => line.split(' '))
  const all = (kind: string) => lines.filter(([found]) => found === kind)
  const names = (kind: string) => all(kind).map((words) => words[1]!)
  const [missing, loadable, units] = [names('missing'), names('loadable'), names('unit')]
  const unavailable = missing.filter((name) => !loadable.includes(name))
  return {
    missing,
    loadable,
    unavailable,
    to_load: missing.filter((name) => loadable.includes(name)),
    /** Whether only a kernel other than the running one has a missing module. */
    needs_other_kernel: unavailable.some((name) => names('elsewhere').includes(name)),
    outdated_sysctls: names('sysctl'),
    /** The lines for the record of the original settings. A key that does not exist yet has no value. */
    original_sysctls: all('sysctl').flatMap((words) =>
      words.slice(2).join('') === '' ? [] : words.join(' '),
    ),
    /** The accept_ra settings of interfaces whose router advertisements the kernel handles. */
    advertised: names('advertised'),
    /** The limit of inotify instances, or null if the host cannot change it. */
    inotify: names('inotify').map(Number)[0] ?? null,
    own_files: names('ours'),
    has_network_manager: units.includes('NetworkManager'),
    cloud_units: units.filter((unit) => unit.startsWith('nm-cloud-setup')),
    /** These releases have a known bug: https://github.com/k3s-io/k3s/issues/3117 */
    old_iptables: /^v1\.8\.[0-4]$/.test(names('iptables')[0] ?? ''),
  }
}

export const kubeHostProbe = pure(readProbe)

/** A file without lines is deleted. */
interface HostFile {
  readonly path: string
  readonly mode: string
  readonly lines: readonly string[]
}

/** The interfaces of the pod network. NetworkManager must ignore them, or it would remove their addresses. */
const podInterfaces = ['cni*', 'flannel*', 'cali*', 'vxlan.calico', 'cilium*', 'lxc*', 'veth*', 'kube-*']

/** Returns the arguments of probe.sh, and the files to write and to delete. */
export const kubeHostFiles = pure(
  (
    found: ReturnType<typeof readProbe>,
    distribution: string,
    sysctls: Settings,
    others: readonly HostFile[],
  ) => {
    const file = (path: string, lines: readonly string[]): HostFile => ({ path, mode: '0644', lines })
    const unmanaged = podInterfaces.map((name) => `interface-name:${name}`).join(';')
    const settings = Object.entries(sysctls)
    const all = [
      file(`/etc/modules-load.d/tsplay-${distribution}.conf`, found.loadable),
      file(
        `/etc/sysctl.d/90-tsplay-${distribution}.conf`,
        settings.map(([key, value]) => `${key} = ${value}`),
      ),
      file(
        `/etc/NetworkManager/conf.d/tsplay-${distribution}.conf`,
        found.has_network_manager ? ['[keyfile]', `unmanaged-devices=${unmanaged}`] : [],
      ),
      ...others,
    ]
    const wanted = all.filter(({ lines }) => lines.length > 0)
    const directories = new Set(wanted.map(({ path }) => path.slice(0, path.lastIndexOf('/'))))
    return {
      probed: [all.map(({ path }) => path).join(' '), ...settings.map(([key, value]) => `${key}=${value}`)],
      wanted,
      directories: [...directories].filter(
        (path) => !['/etc/modules-load.d', '/etc/sysctl.d'].includes(path),
      ),
      obsolete: found.own_files.filter((path) => !wanted.some((each) => each.path === path)),
    }
  },
)
