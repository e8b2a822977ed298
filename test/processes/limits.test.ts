import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Lexer, Parser } from 'yaml'
import { readConfig } from '../../runner/app/options/ansible-config.js'
import { EvaluationError } from '../../runner/expression/index.js'
import { compileJinjaFile } from '../../runner/expression/jinja/compile.js'
import { resolvePattern } from '../../runner/inventory/pattern.js'
import { pythonLiteral } from '../../runner/inventory/python-literal.js'
import { expandRanges } from '../../runner/inventory/ranges.js'
import { parseLimitedJson } from '../../runner/json.js'
import { readTar } from '../../runner/modules/files/archive/manifest.js'
import { parseDocuments } from '../../runner/syntax/documents.js'
import { diskFiles } from '../../runner/syntax/files.js'
import { parseConfig } from '../../runner/transport/ssh/config/lines.js'
import { knownHostsCache, parseKnownHosts } from '../../runner/transport/ssh/known-hosts/file.js'
import { play, temporaryFolder } from '../support/playbook.js'
import { expression, scopeOf } from '../unit/expression/support.js'
import { load } from '../unit/inventory/support.js'
import { formatBrief, read, source } from '../unit/syntax/support.js'

/*
 * Checks the limits in docs/limits.md. The large inputs are ten times a realistic size, so a parser with quadratic running time
 * would take minutes and exceed the test timeout.
 */

const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('')

/** Renders a template file. Returns its output, or the diagnostics if it does not compile. */
function jinja(text: string, values: Readonly<Record<string, unknown>> = {}): unknown {
  const messages: string[] = []
  const compiled = compileJinjaFile(source(text, 'x.j2'), (found) => void messages.push(formatBrief(found)))
  return compiled ? compiled.evaluate(scopeOf(values)) : messages.join('\n')
}

describe('large inputs', () => {
  it('loads 5,000 hosts in 500 groups from INI and from YAML', () => {
    const ini = lines(
      500,
      (group) => `[g${group}]\n${lines(10, (host) => `h${group}-${host} ansible_host=10.0.0.1 x="a b"`)}`,
    )
    const yaml = lines(
      500,
      (group) =>
        `g${group}:\n  hosts:\n${lines(10, (host) => `    h${group}-${host}: { ansible_host: 10.0.0.1, x: a b }`)}`,
    )
    for (const [name, text] of Object.entries({ hosts: ini, 'hosts.yaml': yaml })) {
      const { inventory, messages, value } = load({ [name]: text }, [name])
      expect(messages).toEqual([])
      expect(inventory.hostsOf('all')).toHaveLength(5000)
      expect([...inventory.hosts.keys()].every((host) => inventory.groupNames(host).length === 1)).toBe(true)
      expect(value('h499-9', 'x')).toBe('a b')
    }
  })

  it.each([
    ['many keys', lines(10_000, (index) => `key_${index}: the value of this one`)],
    [
      'multi-line JSON',
      `[\n${lines(5000, (index) => `  {\n    "name": "n${index}",\n    "value": [1, 2]\n  },`)}  0\n]\n`,
    ],
    ['single-line JSON', `[${'{"name":"n","value":[1,2]},'.repeat(10_000)}0]\n`],
    ['one long line of text', `a: ${'word '.repeat(200_000)}end\n`],
    ['a block scalar with many lines', `a: |\n${'  some text\n'.repeat(100_000)}`],
    ['many aliases of one anchor', `a: &a { b: 1 }\n${lines(3000, (index) => `k${index}: *a`)}`],
  ])('parses large YAML: %s', (_name, text) => {
    const { node, messages } = read(text)
    expect(messages).toEqual([])
    expect(node).toBeDefined()
  })

  it('renders templates with 20,000 tags', () => {
    expect(jinja('{{ a }} word\n'.repeat(20_000), { a: 1 })).toHaveLength(20_000 * 7)
    expect(jinja('{% if a %}word{% endif %}\n'.repeat(10_000), { a: 1 })).toHaveLength(10_000 * 4 + 1)
  })

  it('parses 10,000 or more entries of known_hosts, ssh_config and ansible.cfg, and very long lines', () => {
    const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJdD7y3aLq454yWBdwLWbieU1ebz9/cu7/QEXn9OIeZJ'
    expect(
      parseKnownHosts(
        lines(50_000, (index) => `host-${index} ${key}`),
        'x',
      ),
    ).toHaveLength(50_000)
    expect(
      parseConfig(
        lines(10_000, (index) => `Host h${index}\n  HostName 10.0.0.1\n  User deploy`),
        'x',
      ),
    ).toHaveLength(30_000)
    expect(
      parseConfig(`ProxyCommand a${' '.repeat(200_000)}b\nHost${' a'.repeat(100_000)}`, 'x'),
    ).toHaveLength(2)
    const settings = lines(10_000, (index) => `key_${index} = the value of this one`)
    expect(readConfig(source(`[defaults]\n${settings}`))).toHaveLength(10_000)
  })

  it('looks up 10,000 hosts in known_hosts', async () => {
    const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJdD7y3aLq454yWBdwLWbieU1ebz9/cu7/QEXn9OIeZJ'
    const text = lines(10_000, (index) => `host-${index},10.0.${index >> 8}.${index & 255} ${key}`)
    const file = join(
      temporaryFolder({ known_hosts: `*.lan,!bad.lan ${key}\n${text}host-9 ${key}\n` }),
      'known_hosts',
    )
    const cache = knownHostsCache()
    const found = await Promise.all(
      Array.from({ length: 10_000 }, (_, index) => cache.linesFor([file], `host-${index}`)),
    )
    expect(
      found
        .flat()
        .map(({ line }) => line)
        .slice(8, 12),
    ).toEqual([10, 11, 10_002, 12])
    expect(await cache.linesFor([file], 'bad.lan')).toEqual([])
    expect(await cache.linesFor([file], 'good.lan')).toHaveLength(1)
  })

  it('loads groups nested 5,000 levels deep, and matches a pattern against 200,000 hosts', () => {
    const groups = lines(5000, (index) => `[g${index}:children]\ng${index + 1}`)
    const deep = load({ hosts: `${groups}[g5000]\nh\n` }, ['hosts'])
    expect(deep.messages).toEqual([])
    expect(deep.inventory.groups.get('g5000')?.depth).toBe(5001)
    const hosts = new Map(
      Array.from({ length: 200_000 }, (_, index) => [`h${index}`, deep.inventory.hosts.get('h')!]),
    )
    expect(resolvePattern({ ...deep.inventory, hosts, groups: new Map() }, '*')).toHaveLength(200_000)
  })

  it('accepts a list of 10,000 hosts in -i', () => {
    const list = lines(10_000, (index) => `h${index}:22,`).replaceAll('\n', '')
    expect(diskFiles().isFile(list)).toBe(false)
    expect(load({}, [list]).hosts).toHaveLength(10_000)
  })
})

describe('input at and beyond a limit', () => {
  const nested = (count: number, open: string, close: string): string =>
    open.repeat(count) + close.repeat(count)

  it.each([
    ['100 levels of YAML', () => read(`a: ${nested(99, '[', ']')}\n`).messages, []],
    [
      '101 levels of YAML',
      () => read(`a: ${nested(101, '[', ']')}\n`).messages,
      ['1:104 nested deeper than 100 levels'],
    ],
    [
      '20 MB of YAML',
      () => read(`a: ${'x'.repeat(20_000_000)}\n`).messages,
      [expect.stringMatching(/too long/)],
    ],
    [
      'more YAML tokens than the limit',
      () => parseDocuments('[a, b, c]', {}, 5).flatMap(({ errors }) => errors.map(({ message }) => message)),
      ['this is too long: YAML may have 5 tokens'],
    ],
    [
      'more YAML tokens than the limit, before it parses one',
      () => {
        const next = vi.spyOn(Parser.prototype, 'next')
        onTestFinished(() => next.mockRestore())
        return [parseDocuments('[a, b, c]', {}, 5)[0]!.errors.length, next.mock.calls.length]
      },
      [1, 0],
    ],
    [
      'more YAML tokens than the limit, before the slow lexer starts',
      () => {
        const lex = vi.spyOn(Lexer.prototype, 'lex')
        onTestFinished(() => lex.mockRestore())
        const texts = ['[1,1]', '- a\n', 'a: { "b": &c [\'d\'] } # e\r\n', '\n', '- a: |\n    b\n  c: d\n']
        const refused = texts.map((text) => parseDocuments(text.repeat(200), {}, 150)[0]!.errors[0]!.message)
        return [[...new Set(refused)], lex.mock.calls.length]
      },
      [['this is too long: YAML may have 150 tokens'], 0],
    ],
    [
      'text that only looks like many YAML tokens',
      () => {
        const items = '[1, 1], '.repeat(100)
        const values = [
          `a${items}`,
          `"\\"${items}"`,
          `'''${items}'`,
          `b # ${items}`,
          `|\n${'  - [1]\n\n'.repeat(100)}`,
        ]
        return values.flatMap((value) => parseDocuments(`a: ${value}\n`, {}, 20)[0]!.errors)
      },
      [],
    ],
    [
      'host ranges that expand to over 200,000 hosts in all',
      () => {
        const count = { hosts: 0 }
        return () => ['a[1:100000]', 'b[1:100000]', 'c[1:1]'].map((range) => expandRanges(range, count))
      },
      /more than 200000 hosts in all/,
    ],
    ['11 MB of YAML', () => read(`a: '${'x'.repeat(11_000_000)}'\n`).messages, []],
    ['20,000 levels of YAML', () => read(`a: ${nested(20_000, '[', ']')}\n`).messages.length, 1],
    ['20,000 unmatched closing brackets', () => read(`a: ${'] '.repeat(20_000)}\n`).messages.length, 1],
    ['200 levels of Jinja', () => jinja(`{{ ${nested(199, '(', ')').replace(')', '1)')} }}`), '1'],
    [
      '201 levels of Jinja',
      () => jinja(`{{ ${nested(200, '(', ')').replace(')', '1)')} }}`),
      '1:204 this is nested deeper than 200 levels',
    ],
    ['1,000 operators in Jinja', () => jinja(`{{ ${'1 + '.repeat(1000)}1 }}`), '1001'],
    [
      '1,001 operators in Jinja',
      () => jinja(`{{ ${'1 + '.repeat(1001)}1 }}`),
      '1:4008 more than 1000 operators in one expression',
    ],
    [
      '5,000 operators spread over the items of a list',
      () => jinja(`{{ [${'1 + 1, '.repeat(5000)}] | length }}`),
      '5000',
    ],
    [
      '2,000 loops that each contain an operator',
      () => jinja('{% for a in b.c %}{{ a }}{% endfor %}'.repeat(2000), { b: { c: [1] } }),
      '1'.repeat(2000),
    ],
    [
      '20,000 nested blocks',
      () => jinja(nested(20_000, '{% if a %}', '{% endif %}')),
      '1:1 this is nested too deeply',
    ],
    [
      'a host range that expands to 100,001 hosts',
      () => expandRanges.bind(undefined, 'n[0:100000]'),
      /more than 100000 hosts/,
    ],
    [
      'a deeply nested value in an INI inventory',
      () => pythonLiteral(nested(20_000, '[', ']')) === nested(20_000, '[', ']'),
      true,
    ],
  ])('%s', (_name, attempt, expected) => {
    const result = attempt()
    if (typeof result === 'function') expect(result).toThrow(expected as RegExp)
    else expect(result).toEqual(expected)
  })

  it.each([
    ['parentheses', nested(20_000, '(', ')').replace(')', '1)')],
    ['brackets', nested(20_000, '[', ']')],
    ['operators', `x => ${'1 + '.repeat(20_000)}1`],
    ['member accesses', `x => x${'.a'.repeat(20_000)}`],
    ['functions', `${'x => '.repeat(20_000)}1`],
  ])('20,000 %s in JavaScript either evaluate or produce a regular error', (_name, text) => {
    const { compiled, messages } = expression(text)
    expect(messages).toHaveLength(compiled ? 0 : 1)
    const result = (): unknown => {
      try {
        return compiled?.evaluate(scopeOf({}))
      } catch (error) {
        return error
      }
    }
    expect(result()).toSatisfy((value) => !(value instanceof Error) || value instanceof EvaluationError)
  })

  it('counts the ranges of all inventory sources together', () => {
    const files = { hosts: 'a[1:100000]\n', 'more.yaml': 'g: { hosts: { "a[1:100000]": } }\n' }
    expect(load(files, ['hosts', 'more.yaml', 'c[1:2],']).messages).toEqual([
      expect.stringContaining('more than 200000 hosts in all'),
    ])
  })

  it('rejects an archive with a path of more than 4096 characters', async () => {
    const name = Buffer.from(`${'a/'.repeat(3000)}\0`)
    const tarHeader = (type: string, size: number): Buffer => {
      const block = Buffer.alloc(512)
      block.write(`x${'\0'.repeat(99)}`)
      block.write(`${size.toString(8).padStart(11, '0')}\0`, 124)
      block.write('        ', 148)
      block.write(type, 156)
      block.write(
        `${block
          .reduce((sum, byte) => sum + byte, 0)
          .toString(8)
          .padStart(6, '0')}\0 `,
        148,
      )
      return block
    }
    const archive = Buffer.concat([
      tarHeader('L', name.length),
      name,
      Buffer.alloc(512 - (name.length % 512)),
      tarHeader('0', 0),
      Buffer.alloc(1024),
    ])
    await expect(readTar(Readable.from([archive], { objectMode: false }), () => true)).rejects.toThrow(
      /a name of more than 4096 characters/,
    )
  })
})

describe('JSON has the same limits as YAML', () => {
  const deep = `${'['.repeat(5000)}${']'.repeat(5000)}`
  const state = (value: string) =>
    `{"version":4,"lineage":"a","outputs":{"inventory":{"value":{"g":${value}}}}}`

  it.each([
    ['deeply nested variables', state(`{"hosts":{"h":{"v":${deep}}}}`), /nested too deeply|nested deeper/],
    [
      'deeply nested groups',
      state(`${'{"children":{"g":'.repeat(5000)}["h"]${'}}'.repeat(5000)}`),
      /nested too deeply|nested deeper/,
    ],
    ['more than 20 MB of text', state(`{"hosts":{"h":{"v":"${'a'.repeat(20_000_000)}"}}}`), /may have 20 MB/],
  ])('rejects a Terraform state with %s', (_name, text, message) => {
    expect(load({ 'a.tfstate': text }, ['a.tfstate']).messages[0]).toMatch(message)
  })

  it('rejects deep nesting in the output of an inventory program', async () => {
    const dir = temporaryFolder({ list: `#!/bin/sh\necho '{"g":{"vars":{"v":${deep}}}}'\n` })
    chmodSync(join(dir, 'list'), 0o755)
    const ran = await play('- hosts: all\n', { dir, args: ['-i', join(dir, 'list')] })
    expect([ran.exitCode, ran.stderr]).toEqual([1, expect.stringContaining('nested deeper than 100 levels')])
  })

  it('rejects deep nesting in a JSON string passed to a mapping argument', async () => {
    const task = `set_stats: { data: '{"v":${deep}}' }`
    expect((await play(`- { hosts: all, gather_facts: false, tasks: [{ ${task} }] }\n`)).exitCode).toBe(1)
  })

  it('rejects deep nesting in fromJson', async () => {
    const ran = await play(
      `- { hosts: all, gather_facts: false, tasks: [debug: { msg: "<%= fromJson('${deep}') %>" }] }\n`,
    )
    expect([ran.exitCode, ran.stdout]).toEqual([2, expect.stringContaining('nested deeper than 100 levels')])
  })

  it('rejects deep nesting in from_json', () => {
    expect(() => jinja('{{ text | from_json }}', { text: deep })).toThrow(/nested deeper than 100 levels/)
  })

  it('does not count brackets inside strings', () => {
    expect(parseLimitedJson(JSON.stringify([`\\"${'['.repeat(200)}`]))).toHaveLength(1)
  })
})

it('accepts CRLF line endings, and rejects bare CR with a clear message', () => {
  expect(read('# comment\ra: 1\r').messages).toEqual([expect.stringContaining('end with CR alone')])
  expect(load({ hosts: '[a]\rh\r' }, ['hosts']).messages).toEqual([
    expect.stringContaining('end with CR alone'),
  ])
  expect(read('a: 1\r\nb: 2\r\n').messages).toEqual([])
})
