import assert from 'node:assert/strict'
import { quote } from '../../../runner/expression/helpers/text.js'
import { hostOf, type Lab, sshArguments, stateOf } from '../../lab/lab.js'
import { run } from '../../lab/run.js'

/** Returns the name of the lab's only virtual machine. */
export const guestOf = (lab: Lab): string => stateOf(lab.dir).hosts.find(({ vm }) => vm)!.name

/**
 * Runs a script as root in the virtual machine, asserts success and returns the output. Unlike `lab.exec`, it allows an hour.
 * @param inputCommand a shell command on the controller; its output becomes the script's input
 */
export async function onGuest(lab: Lab, script: string, inputCommand = 'true'): Promise<string> {
  const guest = guestOf(lab)
  const ssh = ['ssh', ...sshArguments(lab.dir, hostOf(lab.dir, guest), 'root'), `set -e\n${script}`]
  const pipeline = `${inputCommand} | ${ssh.map((word) => quote(word)).join(' ')} 2>&1`
  const { code, stdout, stderr } = await run('sh', ['-c', pipeline], { timeoutMs: 3_600_000 })
  assert.equal(code, 0, `${guest}: ${script}\n${stderr}${stdout.slice(-3000)}`)
  return stdout.trim()
}
