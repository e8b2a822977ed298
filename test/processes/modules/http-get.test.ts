import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json, text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { httpGet } from '../../../runner/modules/kit/http-get.js'

/** Starts a server that redirects to the parameter `to`, stalls at /stall, and otherwise answers with the request's headers. */
async function serve(): Promise<string> {
  const server = createServer(({ url, headers }, response) => {
    const location = url === '/loop' ? url : new URL(url!, 'http://127.0.0.1').searchParams.get('to')
    if (location) response.writeHead(302, { location }).end()
    else if (url === '/stall') response.write('a')
    else response.end(JSON.stringify(headers))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close().closeAllConnections())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

it('sends credentials after a redirect only to the same server', async () => {
  const [own, other] = [await serve(), await serve()]
  const received = async (url: string, headers = {}) =>
    json(await httpGet(new URL(url), { seconds: 20, headers }))
  const headers = { Authorization: 'Bearer a', Cookie: 'b', Accept: 'c' }
  expect(await received(`${own}/?to=/a`, headers)).toMatchObject({ authorization: 'Bearer a', cookie: 'b' })
  const elsewhere = await received(`${own}/?to=${other}`, headers)
  expect(elsewhere).toMatchObject({ accept: 'c' })
  expect(Object.keys(elsewhere as object).join()).not.toMatch(/authorization|cookie/)
  const withLogin = own.replace('//', '//me:p%40ss@')
  expect(await received(`${withLogin}/?to=${own}`)).toMatchObject({
    authorization: `Basic ${btoa('me:p@ss')}`,
  })
  expect(await received(`${withLogin}/?to=${other}`)).not.toHaveProperty('authorization')
})

it('ends a loop of redirects', async () => {
  expect((await httpGet(new URL(`${await serve()}/loop`), { seconds: 20 })).statusCode).toBe(302)
})

it('fails if the body stalls', async () => {
  const url = new URL(`${await serve()}/stall`)
  await expect(httpGet(url, { seconds: 0.5 }).then(text)).rejects.toThrow('no data for 0.5 s')
})
