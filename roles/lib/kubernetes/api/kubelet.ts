import { outputText, readJson } from 'tsplay/kit'
import { type Client, readPath } from '../client.js'

/** Reads a page of a node's kubelet through the API. @throws ModuleFailure */
export const readKubelet = async (client: Client, node: string, page: string): Promise<string> =>
  outputText(await readPath(client, `/api/v1/nodes/${node}/proxy/${page}`))

/** Returns the cgroup driver that a kubelet uses, or an empty text if it names none. @throws ModuleFailure */
export async function readCgroupDriver(client: Client, node: string): Promise<string> {
  const page = readJson('kubectl', await readKubelet(client, node, 'configz'))
  return Object(page).kubeletconfig?.cgroupDriver ?? ''
}
