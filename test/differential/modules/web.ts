import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'

const content = 'one\n'
const modified = new Date('2020-01-01')
const sumOf = (algorithm: string): string => createHash(algorithm).update(content).digest('hex')

export const checksumOf = (algorithm: string): string => `${algorithm}:${sumOf(algorithm)}`

/** Starts the web server of the cases on the controller's address in the lab. */
export async function startWeb(address: string): Promise<Server> {
  const server = createServer(answer).listen(0, address)
  await once(server, 'listening')
  return server
}

async function answer(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
  const { method, headers } = request
  const body = await text(request).catch(() => '')
  const page = request.url!.replace(/^\/|\?.*/g, '')
  if (page === 'none') return response.writeHead(404).end('nothing here')
  if (page === 'moved') return response.writeHead(302, { Location: '/one' }).end()
  if (page === 'sums') return response.end(`${sumOf('sha256')}  one\n${sumOf('sha256')} *named\n`)
  if (page === 'private' && headers.authorization !== `Basic ${btoa('me:word')}`)
    return response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="twin"' }).end()
  if (page === 'echo') {
    const seen = { method, body, type: body && headers['content-type'], twin: headers['x-twin'] }
    return response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(seen))
  }
  if (new Date(headers['if-modified-since'] ?? 0) >= modified) return response.writeHead(304).end()
  if (page === 'named') response.setHeader('Content-Disposition', 'attachment; filename="given.txt"')
  return response
    .writeHead(200, { 'Content-Type': 'text/plain', 'Last-Modified': modified.toUTCString() })
    .end(content)
}
