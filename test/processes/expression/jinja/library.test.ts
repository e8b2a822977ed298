import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readQuery } from '../../../../runner/expression/jinja/library/jmespath/query.js'
import { passwordHash } from '../../../../runner/expression/jinja/library/password-hash.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const data = {
  servers: [
    { name: 's1', cluster: 'c1', port: 8080, tags: ['a', 'b'] },
    { name: 's2', cluster: 'c1', port: 80, tags: [] },
    { name: 's3', cluster: 'c2' },
  ],
  nested: [[1, 2], [3], 4],
  map: { a: { v: 1 }, b: { v: 2 }, c: 'x' },
  'a-b': { 'x y': 5 },
  text: 'text',
  nothing: null,
  numbers: [3, 1, 2],
}

/** The expected results are those of Python's jmespath. */
it.each<[string, unknown]>([
  ['servers[*].name', ['s1', 's2', 's3']],
  ["servers[?cluster=='c1'].port", [8080, 80]],
  ['servers[?cluster==`c1`].{p: port, n: name} | [0]', { p: 8080, n: 's1' }],
  ['servers[?port > `100` || !port].name', ['s1', 's3']],
  ["servers[?contains(name, 's1')].name | [0]", 's1'],
  ['servers[].tags[]', ['a', 'b']],
  ['servers[::-1].name', ['s3', 's2', 's1']],
  ['servers[-2:].name', ['s2', 's3']],
  ['servers[0].[name, port]', ['s1', 8080]],
  ['nested[]', [1, 2, 3, 4]],
  ['nested[*][0]', [1, 3]],
  ['map.*.v', [1, 2]],
  ['"a-b"."x y"', 5],
  ['nope.x || text', 'text'],
  ['sort_by(servers, &name)[-1].name', 's3'],
  ['max_by(servers[?port], &port).name', 's1'],
  ["join(',', servers[*].name)", 's1,s2,s3'],
  ['length(servers) == `3` && sum(numbers)', 6],
  ['{a: text, b: numbers[0]}', { a: 'text', b: 3 }],
  ['not_null(nothing, text)', 'text'],
  ['numbers[10]', null],
  ["servers[?name > 's1'].name", ['s2', 's3']],
  ['to_string(map.a)', '{"v":1}'],
  ['sort(`[10, 9, 1]`)', [1, 9, 10]],
  ['contains(nested, `[3]`)', true],
  ['nothing | {a: b}', null],
  ['map.constructor', null],
])('json_query: %s', (query, expected) => {
  expect(readQuery(query)(data)).toEqual(expected)
})

it.each(['a..b', '[', 'foo(', 'nope(text)', 'a ? b'])('json_query rejects %s', (query) => {
  expect(() => readQuery(query)(data)).toThrow(/json_query/)
})

it('hashes passwords with the same default rounds as Ansible', () => {
  // openssl and passlib both produce this hash.
  expect(passwordHash('secret', 'sha512', { salt: 'saltstring' })).toBe(
    '$6$rounds=656000$saltstring$T8G1zsXSpKhIfZmvr6b8/VHumLIhAZPHLbQnzQnQy93e.j9pCiTsViCKtkLOvx2bhzjRAvyCBHaM8nAPjRp8M.',
  )
})

const tasks = (vars: string, ...lines: readonly string[]) =>
  `- hosts: web\n  gather_facts: false\n  vars:\n${vars}  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

describe('lookups', () => {
  it('merge_variables merges all variables that match a pattern', async () => {
    const vars =
      '    a__x: { k: 1, l: [1] }\n    b__x: { m: "{{ own }}", l: [2] }\n    l1: [1]\n    l2: [2]\n'
    const ran = await play(
      tasks(
        vars,
        `debug: { msg: "{{ lookup('community.general.merge_variables', '__x', pattern_type='suffix') | to_json }}" }`,
        `debug: { msg: "{{ lookup('merge_variables', '^l\\\\d$', initial_value=[0]) }}" }`,
        `debug: { msg: "{{ lookup('merge_variables', '^own$', groups=['web'], initial_value=[]) }}" }\n      ignore_errors: true`,
      ),
    )
    expect(ran.messages).toEqual(['h1: {"k": 1, "l": [1, 2], "m": 1}', 'h1: [0,1,2]'])
    expect(JSON.stringify(ran.events)).toContain('must be all lists or all mappings')
  })

  it('password stores the password in a file with mode 0600', async () => {
    const dir = temporaryFolder()
    const passwordTask = `debug: { msg: "{{ lookup('password', 'secrets/db length=9 chars=digits') }}" }`
    const ran = await play(tasks('    a: 1\n', passwordTask, passwordTask), { dir })
    const kept = readFileSync(join(dir, 'secrets/db'), 'utf8')
    expect(kept).toMatch(/^\d{9}\n$/)
    expect(ran.messages).toEqual(Array(2).fill(`h1: ${kept.trim()}`))
    expect(statSync(join(dir, 'secrets/db')).mode & 0o777).toBe(0o600)
  })

  it('random_string honours its options, and matches Ansible for a given seed', async () => {
    const randomString = (options: string) => `{{ lookup('community.general.random_string', ${options}) }}`
    const ran = await play(
      tasks(
        '    a: 1\n',
        `debug: { msg: "${randomString("seed='abc'")} ${randomString("seed=7, override_all='abc'")}" }`,
        `debug: { msg: "${randomString("seed='q', length=12, special=false, upper=false, base64=true")}" }`,
        `debug: { msg: "${randomString("seed='x1', length=16, min_numeric=2, min_special=1, override_special='-_', ignore_similar_chars=true")}" }`,
        `debug: { msg: "${randomString('length=40, lower=false, special=false, min_numeric=40')}" }`,
      ),
    )
    expect(ran.messages.at(-1)).toMatch(/^h1: \d{40}$/)
    expect(ran.messages.slice(0, -1)).toEqual([
      'h1: *6{ttUiH cccababc',
      'h1: M3FjcGs4N2w1OXVx',
      'h1: 82-8dJ2Vx2fmdauh',
    ])
  })

  it('inventory_hostnames matches a pattern, and ini reads a key or its default', async () => {
    const files = { 'files/x.ini': '[s]\nkey = a b\n' }
    const ran = await play(
      tasks(
        '    a: 1\n',
        `debug: { msg: "{{ query('inventory_hostnames', 'web:!h2') }}" }`,
        `debug: { msg: "{{ lookup('ini', 'key', section='s', file='x.ini') }} {{ lookup('ini', 'no', section='s', file='x.ini', default='-') }}" }`,
      ),
      { files, hosts: 3, args: ['-l', 'h1'] },
    )
    expect(ran.messages).toEqual(['h1: ["h1","h3"]', 'h1: a b -'])
  })

  it("pipe runs in the playbook's directory, and only if its value is used", async () => {
    const dir = temporaryFolder()
    const vars = `    never: "{{ lookup('pipe', 'touch made') }}"\n    used: "{{ lookup('pipe', 'pwd; printf x') }}"\n`
    const ran = await play(tasks(vars, 'debug: { msg: "{{ used }}" }'), { dir })
    expect(ran.messages).toEqual([`h1: ${dir}\nx`])
    expect(existsSync(join(dir, 'made'))).toBe(false)
  })

  it('url returns the response as lines or as one string', async () => {
    const source = `require('http').createServer((request, response) => {
      response.statusCode = request.url === '/no' ? 404 : 200
      response.end(request.headers['x-a'] + '\\nsecond\\n')
    }).listen(0, '127.0.0.1', function () { console.log(this.address().port) })`
    const server = spawn(process.execPath, ['-e', source])
    onTestFinished(() => void server.kill())
    const [port] = (await once(server.stdout, 'data')) as [Buffer]
    const url = `http://127.0.0.1:${String(port).trim()}`
    const ran = await play(
      tasks(
        '    h: { X-A: first }\n',
        `debug: { msg: "{{ query('url', '${url}', headers=h) }}" }`,
        `debug: { msg: "{{ lookup('url', '${url}', headers=h, split_lines=False) }}" }`,
        `debug: { msg: "{{ lookup('url', '${url}/no') }}" }`,
      ),
    )
    expect(ran.messages).toEqual(['h1: ["first","second"]', 'h1: first\nsecond\n'])
    expect(JSON.stringify(ran.events)).toContain('cannot be read: HTTP 404')
  })
})
