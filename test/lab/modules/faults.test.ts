import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { Readable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Controller } from '../../../runner/modules/kit/module.js'
import { findModule } from '../../../runner/modules/registry.js'
import { localController, runModule } from '../../support/cases.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'
import { dir, inEtc, writers } from './writers.js'

const name = 'agent-2'
const folder = mkdtempSync(join(tmpdir(), 'tsplay-faults-'))

/** `text` and `large` exceed the small disk's free space. `text` is sent inline in a script, `large` over a separate channel. */
const text = `${'new line\n'.repeat(8000)}`
const large = randomBytes(3_000_000)
const old = `${'old line\n'.repeat(4500)}`

let lab: Lab
let host: LabModuleHost
let watcher: LabModuleHost
let web: Server
let site: string
/** The hook that the web server calls halfway through a response. */
let onHalfSent: () => Promise<void> = async () => undefined

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh(name)
  await lab.install(name, 'curl', 'nftables')
  host = await connectLabHost(lab, name)
  watcher = await connectLabHost(lab, name)
  writeFileSync(join(folder, 'text'), text)
  writeFileSync(join(folder, 'large'), large)
  mkdirSync(join(folder, 'sync'))
  writeFileSync(join(folder, 'sync/f'), large)
  web = createServer((request, response) => {
    if (request.url === '/text') return response.end(text)
    const half = large.length / 2
    response.writeHead(200, { 'Content-Length': large.length })
    response.write(large.subarray(0, half))
    void onHalfSent().then(() => response.end(large.subarray(half)))
  }).listen(0, '0.0.0.0')
  await once(web, 'listening')
  const gateway = lab.hosts.find((one) => one.name === name)!.address.replace(/\.\d+$/, '.1')
  site = `http://${gateway}:${(web.address() as AddressInfo).port}`
})
afterAll(async () => {
  web.close()
  await host.close()
  await sh(`umount ${dir} 2>/dev/null; rm -rf ${dir} ${dir}-pieces; rm -f /root/cut /root/x.tar`)
  await watcher.close()
  rmSync(folder, { recursive: true, force: true })
})

/** Runs a command over a second connection, which reconnects if it was cut. */
async function sh(program: string): Promise<string> {
  const script = { body: 'exec sh -c "$program"', vars: { program } }
  return (await watcher.query(script)).stdout.toString()
}

const run = (module: string, args: object, controller: Controller = localController(folder), target = host) =>
  runModule(findModule(module)!, args, { host: target, controller } as never, true)
const failure = (module: string, args: object, controller?: Controller, target = host): Promise<Error> =>
  run(module, args, controller, target).then(
    () => expect.fail(`${module} did not fail`),
    (error: Error) => error,
  )

const sumOf = (bytes: string | Buffer) => createHash('sha256').update(bytes).digest('hex')
const sumOnHost = async (file = 'f') => (await sh(`sha256sum <${dir}/${file}`)).slice(0, 64)

/** Waits until the disconnected script has finished and removed its temporary files. */
const waitForCleanup = () => expect.poll(() => sh(`ls -A ${dir}`), { timeout: 10_000 }).toBe('f\n')

/** Exempt modules: their existing file must be a valid key or keyring. They use the same write code as the others. */
const keyModules = ['apt_key', 'openssh_keypair', 'openssl_dhparam']

test('covers every module that writes or renames a file', () => {
  const modules = fileURLToPath(new URL('../../../runner/modules/', import.meta.url))
  const uses = readdirSync(modules, { recursive: true, encoding: 'utf8' }).filter((one) => {
    // Modules are directly in their category's directory; shared code is one level deeper.
    const source = /^[a-z]+\/[^/]+\.ts$/.test(one) ? readFileSync(join(modules, one), 'utf8') : ''
    return /defineModule/.test(source) && /(lib\/(apply|write)|edit\/text-file)\.js|mv -f/.test(source)
  })
  const listed = new Set([...keyModules, ...[...writers, ...inEtc].map(({ module }) => module as string)])
  expect(
    uses.map((one) => basename(one, '.ts').replaceAll('-', '_')).filter((one) => !listed.has(one)),
  ).toEqual([])
})

const writerCases = writers.map((one) => [[one.module, one.title].join(' ').trim(), one] as const)

/** Extra mount points of the small disk, for modules that write to a fixed directory. */
const folders = [...new Set(writers.flatMap(({ folder }) => folder ?? []))]

describe('on a full disk', () => {
  beforeAll(async () => {
    await sh(`umount ${dir} 2>/dev/null; mkdir -p ${dir} && mount -t tmpfs -o size=64k tmpfs ${dir}
for folder in ${folders.join(' ')}; do mkdir -p "$folder" && mount --bind ${dir} "$folder"; done
mkdir -p /root/pieces && cd /root && yes 'new line' | head -n 20000 >f && tar -cf x.tar f && mv f pieces`)
    const merged = lab.hosts.find((one) => one.name === name)!.root
    writeFileSync(join(folder, 'x.tar'), readFileSync(join(merged, 'root/x.tar')))
  })
  afterAll(() => sh(`umount ${folders.join(' ')} ${dir}; rm -rf /root/pieces`))

  test.each(writerCases)('%s keeps the old file and leaves no temporary file', async (_name, writer) => {
    const { module, args, folder: place = dir, file = 'f', needsFullDisk, oldLine = 'old line' } = writer
    await sh(`cd ${dir} && rm -rf ./* ./.[!.]* && yes '${oldLine}' | head -n 4500 >${file}
${needsFullDisk ? 'head -c 65536 /dev/zero >full 2>/dev/null || :' : ''}`)
    const error = await failure(module, args(site))
    expect(error.message).toContain('No space left on device')
    expect(error.message).toContain(place)
    expect(await sh(`ls -A -I full ${dir}`)).toBe(`${file}\n`)
    expect(await sumOnHost(file)).toBe(sumOf(`${oldLine}\n`.repeat(4500)))
  })
})

describe('with /etc on a full disk', () => {
  beforeAll(() =>
    sh(`mkdir -p ${dir} && mount -t tmpfs -o size=16m tmpfs ${dir} && cp -a /etc/. ${dir} && mount --bind ${dir} /etc
head -c 17000000 /dev/zero >/etc/full 2>/dev/null || :`),
  )
  afterAll(() => sh(`umount -l /etc; umount -l ${dir}`))

  test.each(inEtc)('$module leaves the existing files unchanged', async ({ module, args, path, before }) => {
    const originalState = await sh(`${before}; ls -A /etc`)
    const error = await failure(module, args)
    expect(error.message).toContain('No space left on device')
    expect(error.message).toContain(path)
    expect(await sh(`${before}; ls -A /etc`)).toBe(originalState)
  })
})

test('user and group leave the account files intact on a full disk without useradd', async () => {
  const box = await connectLabHost(lab, 'box-1')
  const query = async (body: string) => (await box.query({ body })).stdout.toString()
  await query(`mkdir -p ${dir} && mount -t tmpfs -o size=256k tmpfs ${dir} && cp -a /etc/. ${dir} && mount -o bind ${dir} /etc
head -c 300000 /dev/zero >/etc/full 2>/dev/null || :`)
  try {
    const files = 'cat /etc/passwd /etc/group /etc/shadow; ls -A /etc'
    const originalState = await query(files)
    for (const module of ['user', 'group']) {
      const error = await failure(module, { name: 'faulty' }, undefined, box)
      expect(error.message).toContain('No space left on device')
      expect(await query(files)).toBe(originalState)
    }
  } finally {
    await query(`umount -l /etc; umount -l ${dir}; rmdir ${dir}`)
    await box.close()
  }
})

/** Simulates a network failure by killing every sshd process except the listener. */
const killSshSessions = `for p in $(pgrep -x sshd); do
  [ "$(ps -o ppid= -p "$p" | tr -d ' ')" = 1 ] || echo "$p"
done | xargs -r kill -9 2>/dev/null || :`

/** Cuts all connections. Errors are ignored because the connection that runs the command is cut too. */
const disconnect = () =>
  watcher.run({ body: killSshSessions }).then(
    () => undefined,
    () => undefined,
  )

describe('a connection that is cut during a write', () => {
  beforeEach(async () => {
    await sh(`mkdir -p ${dir} ${dir}-pieces && echo new >${dir}-pieces/1
cd ${dir} && rm -rf ./* ./.[!.]* && yes 'old line' | head -n 4500 >f
printf '%s\\n' '${killSshSessions.replaceAll("'", "'\\''")}' >/root/cut`)
    await host.close()
    host = await connectLabHost(lab, name)
  })

  /** Cuts the connection from the validator, which runs between the write and the rename. */
  const validate = "sh -c 'sh /root/cut; sleep 0.3; test -s %s'"
  test.each([
    ['copy', { src: 'text', dest: `${dir}/f`, validate }],
    ['template', { src: 'text', dest: `${dir}/f`, validate }],
    ['lineinfile', { path: `${dir}/f`, line: 'one more', validate }],
    ['blockinfile', { path: `${dir}/f`, block: 'one more', validate }],
    ['replace', { path: `${dir}/f`, regexp: 'old', replace: 'young', validate }],
    ['assemble', { src: `${dir}-pieces`, dest: `${dir}/f`, validate }],
  ])('%s leaves the old or the new file, and the next run converges', async (module, args) => {
    const error = await failure(module, args)
    expect(error.message).toContain('the connection was lost while a command ran')
    await waitForCleanup()
    const { validate: _, ...again } = args
    await run(module, again)
    expect(await sh(`ls -A ${dir}`)).toBe('f\n')
    expect(await sumOnHost()).not.toBe(sumOf(old))
    expect((await run(module, again)).change).toBeUndefined()
  })

  describe('just before the rename', () => {
    const mv = '/usr/local/bin/mv'
    const cutAtRename = `printf '%s\\n' '#!/bin/sh' 'rm ${mv}' 'sh /root/cut; sleep 0.3' 'exec /bin/mv "$@"' >${mv} && chmod 755 ${mv}`
    beforeAll(async () => {
      await sh(`mkdir -p ${dir} ${folders.join(' ')} /root/pieces
for folder in ${folders.join(' ')}; do mount --bind ${dir} "$folder"; done
cd /root && yes 'new line' | head -n 20000 >f && tar -cf x.tar f && mv f pieces`)
      const merged = lab.hosts.find((one) => one.name === name)!.root
      writeFileSync(join(folder, 'x.tar'), readFileSync(join(merged, 'root/x.tar')))
    })
    afterAll(() => sh(`rm -f ${mv}; umount ${folders.join(' ')}; rm -rf /root/pieces`))

    // swap is excluded because a lab host may not enable the new swap file.
    const convergingCases = writerCases.filter(([, { module }]) => module !== 'swap')
    test.each(convergingCases)(
      '%s leaves the old or the new file, and the next run converges',
      async (_name, writer) => {
        const { module, args, file = 'f' } = writer
        const moduleArgs = args(site)
        await sh(`cd ${dir} && rm -rf ./* && yes 'old line' | head -n 4500 >${file}
${cutAtRename}`)
        const error = await failure(module, moduleArgs)
        expect(error.message).toContain('the connection was lost')
        const files = () => sh(`ls -A -I '*~' ${dir}`)
        await expect.poll(files, { timeout: 10_000 }).toBe(`${file}\n`)
        const after = await sumOnHost(file)
        await host.close()
        host = await connectLabHost(lab, name)
        await run(module, moduleArgs)
        expect([sumOf(old), await sumOnHost(file)]).toContain(after)
        expect(await files()).toBe(`${file}\n`)
      },
    )

    test.each(inEtc)(
      '$module leaves the old or the new file, and the next run converges',
      async ({ module, args, path, before }) => {
        const originalState = await sh(`${before}; ls -A /etc`)
        const old = await sh(`cat ${path}`)
        await sh(cutAtRename)
        expect((await failure(module, args)).message).toContain('the connection was lost')
        await expect.poll(() => sh('ls -A /etc')).not.toContain('.tsplay')
        expect([old, `${args.name}\n`]).toContain(await sh(`cat ${path}`))
        await host.close()
        host = await connectLabHost(lab, name)
        await run(module, args)
        expect((await run(module, args)).change).toBeUndefined()
        expect(await sh(`cat ${path}`)).toBe(`${args.name}\n`)
        await run(module, { name: old.trim() })
        expect(await sh(`${before}; ls -A /etc`)).toBe(originalState)
      },
    )
  })

  test.each([
    ['copy', { src: 'large', dest: `${dir}/f` }],
    ['synchronize', { src: 'sync/', dest: dir }],
  ])('%s of a large file keeps the old file and leaves no partial upload', async (module, args) => {
    const halves = async function* () {
      yield large.subarray(0, 1_000_000)
      await disconnect()
      yield large.subarray(1_000_000)
    }
    const controller = {
      ...localController(folder),
      stream: () => Readable.from(halves(), { objectMode: false }),
    }
    const error = await failure(module, args, controller)
    expect(error.message).toContain('the connection was lost')
    await waitForCleanup()
    expect(await sumOnHost()).toBe(sumOf(old))
    await run(module, args)
    expect(await sumOnHost()).toBe(sumOf(large))
  })

  test('get_url leaves the old or the new file', async () => {
    onHalfSent = disconnect
    const args = { url: `${site}/large`, dest: `${dir}/f`, checksum: `sha256:${sumOf(large)}` }
    await failure('get_url', args)
    onHalfSent = async () => undefined
    await waitForCleanup()
    expect([sumOf(old), sumOf(large)]).toContain(await sumOnHost())
    await run('get_url', args)
    expect(await sumOnHost()).toBe(sumOf(large))
  })

  test('fetch resumes after a reconnect, and keeps the old file if the host stays unreachable', async () => {
    await sh(`cp /dev/null ${dir}/f && head -c 3000000 /dev/urandom >${dir}/f`)
    const to = join(folder, 'fetched')
    mkdirSync(to)
    writeFileSync(join(to, 'f'), 'old')
    let pieces = 0
    const hostWithHook = (then: () => Promise<void>) => ({
      ...host,
      run: async (script: Parameters<typeof host.run>[0]) => {
        if (++pieces === 3) await then()
        return host.run(script)
      },
    })
    const args = { src: `${dir}/f`, dest: `${to}/`, flat: true }
    const failingHost = hostWithHook(() => Promise.reject(new Error('away')))
    expect((await failure('fetch', args, undefined, failingHost)).message).toBe('away')
    expect(readdirSync(to)).toEqual(['f'])
    expect(readFileSync(join(to, 'f'), 'utf8')).toBe('old')
    pieces = 0
    await run('fetch', args, undefined, hostWithHook(disconnect))
    expect(sumOf(readFileSync(join(to, 'f')))).toBe(await sumOnHost())
  })
})
