import { createHash, randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { readConfig } from '../../runner/app/options/ansible-config.js'
import { compileJinjaFile } from '../../runner/expression/jinja/compile.js'
import { pythonLiteral } from '../../runner/inventory/python-literal.js'
import { readTar } from '../../runner/modules/files/archive/manifest.js'
import { tarOf } from '../../runner/modules/files/sync/tar.js'
import { createJournal } from '../../runner/report/journal.js'
import { journalRuns, openJournal, readJournal } from '../../runner/report/journal-files.js'
import { stringifyYaml } from '../../runner/syntax/yaml.js'
import { splitShellWords } from '../../runner/transport/shell-words.js'
import { configLine } from '../../runner/transport/ssh/config/lines.js'
import { knownHostsCache } from '../../runner/transport/ssh/known-hosts/file.js'
import { hostKeyCheck } from '../../runner/transport/ssh/known-hosts/host-key.js'
import { anyText } from '../support/any-text.js'
import { temporaryFolder } from '../support/playbook.js'
import { runs } from '../support/properties.js'
import { scopeOf } from './expression/support.js'
import { load } from './inventory/support.js'
import { read } from './syntax/support.js'

/* Round-trip tests: parsing a serialized value returns the original. YAML, vaults and session scripts are tested elsewhere. */

/** Arbitrary text, biased towards characters that need escaping: quotes, comment markers and template delimiters. */
const text = fc.oneof(
  anyText(),
  fc
    .array(
      fc.constantFrom(
        "'",
        '"',
        '\\',
        '#',
        ';',
        '=',
        ':',
        ' ',
        '\t',
        '\n',
        '%',
        '$x',
        '`',
        '}}',
        ',',
        'a',
        'é',
        '-',
        '\\n',
      ),
      { maxLength: 12 },
    )
    .map((parts) => parts.join('')),
)
const isTemplate = (value: string): boolean => /\{[{%#]|<%|%>/.test(value)
const isSingleLine = (value: string): boolean => !/[\r\n\0]/.test(value)

const value = fc.letrec((tie) => ({
  value: fc.oneof(
    text.filter((each) => !isTemplate(each)),
    fc.boolean(),
    fc.integer(),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(
      text.filter((each) => !isTemplate(each)),
      tie('value'),
      { maxKeys: 3 },
    ),
  ),
})).value

/** Formats a value as a Python literal. */
function toPythonLiteral(each: unknown): string {
  if (each === null) return 'None'
  if (typeof each === 'boolean') return each ? 'True' : 'False'
  if (Array.isArray(each)) return `[${each.map(toPythonLiteral).join(', ')}]`
  if (typeof each === 'object')
    return `{${Object.entries(each)
      .map((pair) => pair.map(toPythonLiteral).join(': '))
      .join(', ')}}`
  return typeof each === 'string'
    ? `'${JSON.stringify(each).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`
    : String(each)
}

it('round-trips Python literals', async () => {
  await fc.assert(
    fc.property(value, (each) => {
      expect(pythonLiteral(toPythonLiteral(each))).toEqual(each)
    }),
  )
})

const shellWord = (each: string): string => `'${each.replaceAll("'", "'\\''")}'`

it('round-trips shell words', async () => {
  await fc.assert(
    fc.property(fc.array(text), (words) => {
      expect(splitShellWords(words.map(shellWord).join(' '))).toEqual(words)
    }),
  )
})

it('round-trips inventory variables in INI and YAML', async () => {
  await fc.assert(
    fc.property(value, (each) => {
      const texts = {
        hosts: `[web]\none x=${shellWord(toPythonLiteral(each))}\n`,
        'hosts.yaml': stringifyYaml({ web: { hosts: { one: { x: each } } } }),
      }
      for (const name of Object.keys(texts)) {
        const loaded = load(texts, [name])
        expect(loaded.messages.filter((message) => !message.startsWith('~'))).toEqual([])
        expect(loaded.value('one', 'x')).toEqual(each)
      }
    }),
  )
})

it('round-trips text through Jinja string literals, to_json and to_yaml', async () => {
  const quoteString = (each: string): string => `'${each.replace(/[\\']/g, '\\$&')}'`
  const print = (source: string, x: string): unknown =>
    compileJinjaFile({ path: 'x.j2', text: source }, ({ message }) => expect.unreachable(message))?.evaluate(
      scopeOf({ x }),
    )
  await fc.assert(
    fc.property(text, (x) => {
      expect(print(`{{ ${quoteString(x)} }}`, '')).toBe(x)
      expect(JSON.parse(String(print('{{ x | to_json }}', x)))).toBe(x)
      if (!/[\0-\x08\x0b-\x1f\x7f-\x9f\ufeff\ufffe\uffff]/.test(x))
        expect(read(`a: ${print('{{ [x] | to_yaml }}', x)}`).value).toEqual({ a: [x] })
    }),
  )
})

it('round-trips ssh_config values', async () => {
  const quoted = (each: string): string => `"${each.replace(/["\\]/g, '\\$&')}"`
  await fc.assert(
    fc.property(fc.array(text.filter(isSingleLine), { minLength: 1 }), (words) => {
      expect(configLine(`  Host = ${words.map(quoted).join(' ')} # who`, 'x:1')?.words).toEqual(words)
    }),
  )
})

it('round-trips ansible.cfg settings', async () => {
  const plain = text.filter((each) => isSingleLine(each) && !/(^|\s);/.test(each)).map((each) => each.trim())
  await fc.assert(
    fc.property(fc.array(plain), (values) => {
      const lines = values.map((each, index) => `key_${index} = ${each}`)
      const settings = readConfig({ path: 'ansible.cfg', text: `[defaults]\n${lines.join('\n')}\n` })
      expect(settings.map((setting) => setting.value)).toEqual(values)
    }),
  )
})

it('round-trips plain and hashed known_hosts entries for any port', async () => {
  const field = (bytes: Buffer): Buffer => Buffer.concat([Buffer.from([0, 0, 0, bytes.length]), bytes])
  const key = (): Buffer => Buffer.concat([field(Buffer.from('ssh-ed25519')), field(randomBytes(32))])
  const letters = fc.constantFrom(...'abcXYZ019.-_')
  const host = fc.record({
    address: fc.oneof(fc.ipV6(), fc.ipV4(), fc.string({ unit: letters, minLength: 1 })),
    port: fc.constantFrom(22, 2222),
    hashKnownHosts: fc.boolean(),
  })
  const file = `${temporaryFolder()}/known_hosts`
  const known = new Map<string, Buffer>()
  const property = fc.property(host, async (each) => {
    const settings = {
      ...each,
      name: 'x',
      hostKeyAlias: undefined,
      knownHostsFiles: [file],
      globalKnownHostsFiles: [],
    }
    const name = `${each.address.toLowerCase()} ${each.port}`
    const hostKey = known.get(name) ?? key()
    known.set(name, hostKey)
    const check = (hostKeyPolicy: 'accept-new' | 'strict') =>
      hostKeyCheck({ ...settings, hostKeyPolicy }, knownHostsCache())
    expect((await check('accept-new')).verify(hostKey)).toBeUndefined()
    const { verify } = await check('strict')
    expect(verify(hostKey)).toBeUndefined()
    expect(verify(key())?.code).toBe('host-key-changed')
  })
  await fc.assert(property, { numRuns: runs(50) })
})

it('round-trips files through a tar archive with any chunk size', async () => {
  const file = fc.record({
    content: fc.uint8Array({ maxLength: 1500 }),
    mtime: fc.nat(),
    mode: fc.constantFrom('0644', '4755'),
  })
  const property = fc.property(fc.array(file), fc.integer({ min: 1, max: 3000 }), async (files, size) => {
    const { stream } = tarOf(
      files.map(({ content, ...each }, index) => ({
        ...each,
        kind: 'file',
        path: `${index}`,
        size: content.length,
        sha256: '',
        stream: () => Readable.from([Buffer.from(content)], { objectMode: false }),
      })),
    )
    const bytes = Buffer.concat(await stream.toArray())
    const pieces = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
      bytes.subarray(at * size, (at + 1) * size),
    )
    if (files.length === 0) return
    const { entries, sha256 } = await readTar(Readable.from(pieces, { objectMode: false }), () => true)
    expect(entries.map(({ path, size: length }) => [path, length])).toEqual(
      files.map(({ content }, index) => [`${index}`, content.length]),
    )
    const all = Buffer.concat(files.map(({ content }) => content))
    expect(sha256).toBe(createHash('sha256').update(all).digest('hex'))
  })
  await fc.assert(property, { numRuns: runs(50) })
})

it('round-trips journal events', async () => {
  const folder = temporaryFolder()
  await fc.assert(
    fc.property(fc.array(text), (texts) => {
      const file = openJournal(folder, (why) => expect.unreachable(why))
      const journal = createJournal(file.write)
      for (const each of texts) journal.handle({ type: 'message', level: 'warning', text: each })
      file.close()
      const events = readJournal(folder, journalRuns(folder)[0]!)
      expect(events.slice(-texts.length || events.length)).toMatchObject(
        texts.map((each) => ({ text: each })),
      )
    }),
    { numRuns: runs(20) },
  )
})
