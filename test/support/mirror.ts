import { once } from 'node:events'
import { createReadStream, existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'

/** Serves a directory on loopback, or on the bridge of a lab. `served` lists the paths of GET requests; the paths in `damaged` get other content. */
export async function startMirror(dir: string, address = '127.0.0.1') {
  const [served, damaged] = [[] as string[], new Set<string>()]
  const server = createServer(({ url = '', method }, response) => {
    const path = join('/', decodeURIComponent(url.split('?')[0]!)).slice(1)
    if (method === 'GET') served.push(path)
    if (path.endsWith('.json')) response.setHeader('Content-Type', 'application/json')
    if (damaged.has(path)) response.end('damaged')
    else if (existsSync(join(dir, path))) createReadStream(join(dir, path)).pipe(response)
    else response.writeHead(404).end()
  })
  await once(server.listen(0, address), 'listening')
  const url = `http://${address}:${(server.address() as AddressInfo).port}`
  return { url, served, damaged, close: () => server.close().closeAllConnections() }
}
