import { minorOf, type Release } from './releases.js'

const cadvisorFlags = [
  ...[
    'application-metrics-count-limit',
    'boot-id-file',
    'container-hints',
    'containerd',
    'containerd-namespace',
  ],
  ...['enable-load-reader', 'event-storage-age-limit', 'event-storage-event-limit'],
  ...['global-housekeeping-interval', 'log-cadvisor-usage', 'machine-id-file'],
  ...['user', 'password', 'host', 'db', 'table', 'secure', 'buffer-duration'].map(
    (name) => `storage-driver-${name}`,
  ),
]

/** The flags that components no longer accept, by the minor release that removed them. Source: the release notes of Kubernetes. */
const removals = [
  { minor: 35, component: 'kubelet', flags: ['pod-infra-container-image'] },
  { minor: 37, component: 'kubelet', flags: cadvisorFlags },
  { minor: 37, component: 'kube-controller-manager', flags: ['concurrent-service-syncs'] },
] as const

/** Returns the names of the given flags that the component rejects in this release. Accepts `name`, `name=value` and `--name=value`. */
export function removedFlags(
  component: (typeof removals)[number]['component'],
  release: Release,
  given: readonly string[],
): string[] {
  const names = new Set(given.map((flag) => flag.replace(/^--|=.*/gs, '')))
  return removals
    .filter((removal) => removal.component === component && removal.minor <= minorOf(release))
    .flatMap(({ flags }) => flags.filter((flag) => names.has(flag)))
}
