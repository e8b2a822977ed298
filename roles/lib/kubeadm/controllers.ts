import { type Controller, controllerOf, namesFile } from '../node/controllers.js'
import type { NodeSettings, NodeState } from './types.js'

/** Each controller with its section of the ClusterConfiguration, and its key in the state of a host. */
const components = [
  { name: 'kube-controller-manager', section: 'controllerManager', key: 'controller_manager' },
  { name: 'kube-scheduler', section: 'scheduler', key: 'scheduler' },
] as const

/** Returns what each controller reads: its settings, its patches, and the files that these name. */
export const controllerInputs = ({ cluster, patches: all, files }: NodeSettings) =>
  components.map(({ name, section, key }) => {
    const patches = all.filter(({ target }) => target === name)
    const args = [
      ...(cluster[section]?.extraArgs ?? []).map((arg) => `${arg.name}=${arg.value}`),
      ...(JSON.stringify(patches).match(/--[\w-]+=[^\s"'\\,\]]*/g) ?? []),
    ]
    const named = Object.entries(files).filter(([file]) =>
      namesFile(args, `/etc/kubernetes/pki/tsplay/${file}`),
    )
    const isDefault = args.length + patches.length === 0
    return { name, key, args, isDefault, inputs: [cluster[section], patches, Object.fromEntries(named)] }
  })

/** Returns the controllers of a server that its change can make crash. With kubeadm's defaults, none can. */
export const affectedControllers = (
  node: NodeSettings,
  state: Partial<NodeState>,
  wanted: NodeState,
): Controller[] =>
  controllerInputs(node).flatMap(({ name, key, args, isDefault }) => {
    const differs = state[key] !== wanted[key]
    const isAffected = isDefault
      ? differs && state[key] !== undefined
      : differs || state.api_release !== wanted.release
    return isAffected ? controllerOf(name, name, args) : []
  })
