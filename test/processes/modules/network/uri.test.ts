import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { uri } from '../../../../runner/modules/network/uri.js'
import { authorizedKey } from '../../../../runner/modules/system/authorized-key.js'
import { Secret } from '../../../../runner/secrets/secret.js'
import { localController, runModule } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'

const requests: string[] = []
let base: string
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ'

const textOf = async (request: IncomingMessage) => {
  let text = ''
  for await (const chunk of request) text += chunk
  return text
}

const server = createServer(async (request, response) => {
  const { method, url, headers } = request
  requests.push(
    `${method} ${url} ${headers.authorization ?? ''} ${headers['x-a'] ?? ''} ${await textOf(request)}`,
  )
  if (url === '/keys') return response.end(`${key}\r\n`)
  if (url === '/moved') return response.writeHead(302, { location: '/json' }).end()
  if (url === '/json')
    return response
      .writeHead(200, {
        'content-type': 'application/json',
        'content-length': 9,
        etag: '"v1"',
        'X-Total': '2',
        'Set-Cookie': ['a=1; Path=/', 'b=x=y'],
      })
      .end('{"a":[1]}')
  return response.writeHead(404, { 'content-type': 'text/plain' }).end('no\nsuch')
})

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})
afterAll(() => server.close())

const runUri = (raw: Record<string, unknown>, apply = true) =>
  runModule(uri, raw, { host: localHost(['dash']), controller: localController('/nowhere') } as never, apply)

test('a GET reports no change, follows redirects and parses JSON', async () => {
  const { change, fields } = await runUri({ url: `${base}/moved`, return_content: true }, false)
  expect(change).toBeUndefined()
  expect(fields).toMatchObject({ status: 200, url: `${base}/json`, json: { a: [1] }, content: '{"a":[1]}' })
  // Response headers become fields, named as in Ansible.
  expect(fields).toMatchObject({ etag: '"v1"', x_total: '2' })
  expect(fields).toMatchObject({
    ...{ msg: 'OK (9 bytes)', elapsed: 0, cookies: { a: '1', b: 'x=y' }, cookies_string: 'a=1; b=x=y' },
  })
  const head = await runUri({ url: `${base}/json`, method: 'HEAD', return_content: true })
  expect(head.fields).toMatchObject({ status: 200, etag: '"v1"', content: '' })
})

test('fails on an unexpected status, and returns the response', async () => {
  const error = await runUri({ url: `${base}/x` }).catch((e) => e)
  expect(error.message).toBe(`${base}/x returned status 404, expected 200`)
  expect(error.fields).toMatchObject({ status: 404, content: 'no\nsuch' })
  expect((await runUri({ url: `${base}/x`, status_code: [200, 404] })).fields).toMatchObject({ status: 404 })
})

test('a POST reports a change, is skipped in check mode, and sends shell metacharacters verbatim', async () => {
  const args = {
    url: `${base}/json`,
    method: 'post',
    body_format: 'json',
    body: { a: '$(id)"\\\n\'' },
    headers: { 'X-A': '"; rm' },
    url_username: 'u',
    url_password: new Secret('p"w'),
  }
  requests.length = 0
  expect((await runUri(args, false)).change?.summary).toEqual([`POST ${base}/json`])
  expect(requests).toEqual([])
  await runUri(args)
  const basic = Buffer.from('u:p"w').toString('base64')
  expect(requests).toEqual([`POST /json Basic ${basic} "; rm ${JSON.stringify(args.body)}`])
})

test('fails if the connection is refused, and rejects malformed or non-HTTP URLs', async () => {
  const error = await runUri({ url: 'http://127.0.0.1:1/', timeout: 2 }).catch((e) => e)
  expect(error.message).toContain('the request to http://127.0.0.1:1/')
  for (const url of ['file:///etc/shadow', 'http://a b', 'gopher://x'])
    expect(uri.args.safeParse({ url }).success).toBe(false)
})

test('honours follow_redirects', async () => {
  const notFollowed = await runUri({ url: `${base}/moved`, follow_redirects: 'none', status_code: [302] })
  expect(notFollowed.fields).toMatchObject({
    status: 302,
    msg: 'HTTP Error 302: Found',
    redirected: false,
    location: `${base}/json`,
  })
  const sent = { url: `${base}/moved`, method: 'POST', body: 'x', status_code: [200, 302] }
  expect((await runUri(sent)).fields).toMatchObject({ status: 302 })
  requests.length = 0
  expect((await runUri({ ...sent, follow_redirects: 'all' })).fields).toMatchObject({ redirected: true })
  expect(requests).toEqual(['POST /moved   x', 'GET /json   '])
})

test('sends a form body, and supports PUT, DELETE and HEAD', async () => {
  requests.length = 0
  const body = { a: 'b c&', list: [1, 2] }
  await runUri({ url: `${base}/json`, method: 'PUT', body_format: 'form-urlencoded', body })
  await runUri({ url: `${base}/json`, method: 'DELETE', user: 'u', password: 'p' })
  expect((await runUri({ url: `${base}/json`, method: 'HEAD' })).change).toBeUndefined()
  const auth = `Basic ${Buffer.from('u:p').toString('base64')}`
  expect(requests).toEqual(['PUT /json   a=b+c%26&list=1&list=2', `DELETE /json ${auth}  `, 'HEAD /json   '])
  expect(uri.args.safeParse({ url: base, user: 'a', url_username: 'a' }).success).toBe(false)
})

test('the `creates` and `removes` arguments skip the request', async () => {
  requests.length = 0
  const args = { url: `${base}/json`, method: 'POST' }
  expect((await runUri({ ...args, creates: '/etc/passwd' })).fields).toMatchObject({
    msg: 'request not sent: /etc/passwd exists',
  })
  await runUri({ ...args, removes: '/no/such' })
  expect(requests).toEqual([])
})

test('writes the response body to dest, and is idempotent', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'tsplay-uri-'))
  const args = { url: `${base}/json`, dest: dir, mode: '0600' }
  expect((await runUri(args, false)).change?.summary).toEqual([`create ${dir}/json`])
  expect((await runUri(args)).fields).toMatchObject({ status: 200, dest: `${dir}/json`, mode: '0600' })
  expect(readFileSync(join(dir, 'json'), 'utf8')).toBe('{"a":[1]}')
  expect((await runUri(args)).change).toBeUndefined()
  rmSync(dir, { recursive: true })
})

test.each([false, true])('src is sent as the body, with remote_src %s', async (remote_src) => {
  const src = join(temporaryFolder({ body: 'a\0b\n' }), 'body')
  await runUri({ url: `${base}/json`, method: 'PUT', src, remote_src })
  expect(requests.at(-1)).toBe('PUT /json   a\0b\n')
})

test('fails on a missing remote src instead of sending an empty body', async () => {
  const request = {
    url: `${base}/json`,
    method: 'PUT',
    src: join(temporaryFolder(), 'none'),
    remote_src: true,
  }
  await expect(runUri(request)).rejects.toThrow('cannot read')
})

test('authorized_key fetches keys from a URL, and rejects other content', async () => {
  const path = join(temporaryFolder(), 'keys')
  const authorize = (url: string) =>
    runModule(
      authorizedKey,
      { user: 'root', path, key: url, exclusive: true },
      { host: localHost(['dash']) } as never,
      true,
    )
  await authorize(`${base}/keys`)
  await expect(authorize(`${base}/json`)).rejects.toThrow('did not answer with public keys')
  expect(readFileSync(path, 'utf8')).toBe(`${key}\n`)
})
