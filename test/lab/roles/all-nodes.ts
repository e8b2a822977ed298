import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'

export const lab = openLab(ourLabDir())
export const servers = ['server-1', 'server-2', 'server-3']
export const nodes = [...servers, 'agent-1', 'agent-2']
export const noChanges = Object.fromEntries(nodes.map((name) => [name, 0]))

export const runOnAll = async (command: string): Promise<Record<string, string>> =>
  Object.fromEntries(
    await Promise.all(nodes.map(async (name) => [name, (await lab.exec(name, command)).stdout.trim()])),
  )
export const resetHosts = () => Promise.all(nodes.map((name) => lab.fresh(name)))
export const readyNodes = async (): Promise<string[]> => {
  const { stdout } = await lab.exec('server-1', 'sudo k3s kubectl get nodes --no-headers')
  return stdout.split('\n').flatMap((line) => (/^\S+\s+Ready\s/.test(line) ? [line.split(/\s+/)[0]!] : []))
}
