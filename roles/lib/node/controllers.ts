import type { Text } from '../cluster/types.js'

/** A component whose work begins only when its server leads, so that a wrong setting can end it long after the node is Ready. */
export interface Controller {
  readonly name: 'kube-controller-manager' | 'kube-scheduler' | 'cloud-controller-manager'
  /** Its Lease in kube-system, or null if it runs without an election. */
  readonly lease: Text
}

/** Returns a controller with the lease that its arguments choose. They have the form NAME=VALUE, and the last one counts. */
export function controllerOf(name: Controller['name'], lease: Text, args: readonly string[]): Controller {
  const valueIn = (flag: string) =>
    args.flatMap((arg) => new RegExp(`^-*${flag}=(.*)`).exec(arg)?.[1] ?? []).at(-1)
  const elects = lease !== null && !/^(false|f|0)$/i.test(valueIn('leader-elect') ?? '')
  return { name, lease: elects ? (valueIn('leader-elect-resource-name') ?? lease) : null }
}

/** Whether an argument names this file, or a directory that has it. */
export const namesFile = (args: readonly string[], path: string): boolean =>
  args
    .flatMap((arg) => arg.split(/[=,]/))
    .some((word) => /^\/./.test(word) && `${path}/`.startsWith(word.replace(/\/*$/, '/')))

/** An extended regular expression for the last line of a controller manager that has got its lease, and cannot start. */
export const failedControllers =
  '[Ee]rror (building|starting|running) controllers|Error building controller context'

/** An extended regular expression for the lines with which a process of the control plane ends. */
export const lastWords = `${failedControllers}|level=fatal|Shutdown request received|^F[0-9]{4} |"command failed"|^(panic|Error): `

/** Matches the ends that follow from a restart, or from an outage of the API. */
const followsOutage =
  /leader ?election lost|without leader elect|context canceled|exited: <nil>|connection (refused|reset)|timed out|(i\/o|handshake) timeout|timeout exceeded|deadline exceeded|EOF|is forbidden|etcdserver:|apiserver not ready|unable to handle the request/i

/** Whether a component has ended with this line for a reason of its own. */
export const isControllerCrash = (line: string): boolean =>
  new RegExp(`${failedControllers}|(controller-manager|scheduler)( exited| panic|: )|^panic: `).test(line) &&
  !followsOutage.test(line)
