import type { Settings } from '../../cluster/types.js'
import { type Controller, controllerOf, namesFile } from '../../node/controllers.js'
import { listOf } from '../../ownership/k3s/settings.js'

/** Each controller with its lease, the settings with its arguments, and the one that turns it off. */
const components = [
  {
    name: 'kube-controller-manager',
    lease: 'kube-controller-manager',
    keys: ['kube-controller-manager-arg', 'kube-controller-arg'],
    off: 'disable-controller-manager',
  },
  { name: 'kube-scheduler', lease: 'kube-scheduler', keys: ['kube-scheduler-arg'], off: 'disable-scheduler' },
  {
    name: 'cloud-controller-manager',
    lease: 'k3s-cloud-controller-manager',
    keys: ['kube-cloud-controller-manager-arg', 'kube-cloud-controller-arg'],
    off: 'disable-cloud-controller',
  },
] as const

/**
 * Returns the controllers of a server that a change can make crash.
 * @param changed the names of the settings and files that change
 * @param isOpen whether anything may differ, as with a new server, another release, or edits by hand
 * @param elects whether the datastore can have several servers
 */
export function affectedControllers(
  settings: Settings,
  changed: readonly string[],
  isOpen: boolean,
  elects: boolean,
): Controller[] {
  const isOff = (key: string) => String(settings[key]) === 'true'
  return components.flatMap(({ name, lease, keys, off }) => {
    const args = keys.flatMap((key) => listOf(settings[key]).map(String))
    const isAffected =
      keys.some((key) => changed.includes(key)) ||
      (args.length > 0 && (isOpen || changed.some((each) => each === off || namesFile(args, each))))
    return isAffected && !isOff(off) && !isOff('disable-apiserver')
      ? controllerOf(name, elects ? lease : null, args)
      : []
  })
}
