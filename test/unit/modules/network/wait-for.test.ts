import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { waitFor } from '../../../../runner/modules/network/wait-for.js'
import { runModule } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

test('search_regex matches a line received from the port', async () => {
  // The probe may close before it has read the line, which resets the connection.
  const server = createServer((socket) =>
    socket.on('error', () => undefined).end('SSH-2.0-OpenSSH_9.2\r\n'),
  ).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const context = { host: localHost(['sh'], process.env), controller: {} as never }
  const wait = (search_regex: string) => runModule(waitFor, { port, search_regex, timeout: 0 }, context, true)
  expect((await wait('OpenSSH_(\\d+)')).fields.match_groups).toEqual(['9'])
  await expect(wait('dropbear')).rejects.toThrow('is not started after 0 s')
})

test('refuses a search_regex that grep cannot match', () => {
  const isAccepted = (search_regex: string) => waitFor.args.safeParse({ path: '/a', search_regex }).success
  expect(['(?i)up', 'a(?!b)', '(?<=a)b', '\\Aup', 'up\\Z', 'a\\nb', 'up\n'].filter(isAccepted)).toEqual([])
  expect(['(?:a)(?P<n>b)', '\\(?a', '[(?]', 'C:\\\\new', 'a[^\\n]*b'].every(isAccepted)).toBe(true)
})
