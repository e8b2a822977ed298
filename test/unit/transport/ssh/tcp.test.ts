import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it } from 'vitest'
import type { Settings } from '../../../../runner/transport/ssh/settings.js'
import { openTcp } from '../../../../runner/transport/ssh/tcp.js'

it('sets TCP_NODELAY on the socket', async () => {
  const server = createServer((peer) => peer.resume()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const socket = await openTcp({ address: '127.0.0.1', port } as Settings, 5000)
  // Node has no getter for this option, so read its private symbol.
  const noDelaySymbol = Object.getOwnPropertySymbols(socket).find(
    ({ description }) => description === 'kSetNoDelay',
  )!
  expect(Reflect.get(socket, noDelaySymbol)).toBe(true)
  socket.destroy()
  server.close()
})

it('sends consecutive writes together, in order, also if the socket ends at once', async () => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const accepted = once(server, 'connection')
  const socket = await openTcp({ address: '127.0.0.1', port } as Settings, 5000)
  const [peer] = await accepted
  for (const part of ['length ', 'data ', 'tag']) socket.write(part)
  expect(socket.writableLength).toBe(15)
  expect(String((await once(peer, 'data'))[0])).toBe('length data tag')
  const last = once(peer, 'data')
  socket.write('last')
  socket.end()
  expect(String((await last)[0])).toBe('last')
  server.close()
})
