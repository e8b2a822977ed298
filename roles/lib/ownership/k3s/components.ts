import type { Settings } from '../../cluster/types.js'
import { listOf } from './settings.js'

/** The components that `disable` knows. It also takes the name of any manifest. */
export const packagedComponents: readonly string[] = [
  ...['coredns', 'gateway-api-crd', 'local-storage', 'metrics-server', 'runtimes', 'servicelb', 'traefik'],
]

/** Returns the names in the setting `disable`. */
export const disabledNames = (disable: unknown): string[] =>
  listOf(disable)
    .flatMap((each) => String(each).split(','))
    .map((name) => name.trim())
    .filter(Boolean)

/** Returns the disabled controllers that run inside k3s, and so have no manifest. */
export const disabledControllers = (settings: Settings): string[] => [
  ...(disabledNames(settings.disable).includes('servicelb') ? ['servicelb'] : []),
  ...['cloud-controller', 'helm-controller', 'kube-proxy', 'network-policy'].filter((name) =>
    /^(1|t|true)$/i.test(String(settings[`disable-${name}`])),
  ),
]

/** Whether a name in `disable` matches a path below server/manifests: one of its directories, or its file. */
export const disablesFile = (name: string, path: string): boolean =>
  path.startsWith(`${name}/`) || /([^/]+)\.(ya?ml|json)$/i.exec(path)?.[1] === name
