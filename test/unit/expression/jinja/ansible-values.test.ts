import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const files = {
  'a.ini': '[DEFAULT]\nhome = /srv\n[s]\ndir: %(home)s/a\n  more\nflag\n',
  'twice.ini': '[s]\na = 1\nA = 2\n',
}

function run(task: object, args: string[] = []) {
  const vars = {
    deep: '{{ none_such }}',
    word: 'a',
    no: 'false',
    code: '1 == 2',
    rows: [{ k: 1 }],
    some: ['{{ 1 if false }}', 2],
  }
  return play(JSON.stringify([{ hosts: 'all', gather_facts: false, vars, tasks: [task] }]), { files, args })
}

it.each([
  'deep is undefined and deep | default(1) == 1 and true | ternary(1, deep) == 1',
  "lookup('file', deep, errors='ignore') is none",
  "'{{ word }}' == 'a'",
  "{% macro m(a=none) %}{{ a is none }}{% endmacro %}{{ m() == 'True' }}",
  "[none][0] is none and {'a': none}['a'] is none and namespace(a=none).a is none",
  'some | select | list == [2] and [1 if false, 2] | select | list == [2] and (1 if false) | length == 0',
  "q('subelements', [{'skipped': true}, {'a': [1]}], 'a') | length == 1",
  "{% set j = joiner('|') %}{{ j() ~ 'a' ~ j() == 'a|' }}",
  "ansible_host == 'h1' and ansible_ssh_host == 'h1' and hostvars.h1.ansible_host is undefined",
  'ansible_limit is undefined and ansible_user is undefined and ansible_port is undefined and ansible_config_file is none',
  "ansible_inventory_sources[0].endswith('/inventory.yaml') and ansible_facts == {}",
  "hostvars.localhost.ansible_connection == 'local'",
  "(rows | groupby('k'))[0].list == rows and rows | groupby('k') | map(attribute='grouper') | list == [1]",
  "'nan' | float is nan and 2 | from_yaml_all == 2",
  "'/' is mount and playbook_dir is not mount and '/' is same_file('/.') and '/' is link_exists",
  "'urn:isbn:1' is urn and 'http://a' is not urn",
  "q('sequence', 'count=5', stride=0) == []",
  "lookup('ini', 'dir', file='a.ini', section='s', allow_no_value=true).split() == ['/srv/a', 'more']",
  "q('ini', 'flag', file='a.ini', section='s', allow_no_value=true) == []",
])('%s', async (that) => {
  const ran = await run({ assert: { that } })
  expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0)
})

it.each([
  ['deep', 'nothing defines the variable none_such'],
  ["'%Y' | strftime('x')", 'a number of seconds'],
  ["'a' | to_uuid(namespace='1')", 'not a UUID'],
  ["'a' | password_hash(rounds=1)", 'rounds'],
  ["'' is version('1', '<')", 'cannot be empty'],
  ['[] | subelements(1)', 'needs a key'],
  ["lookup('ini', 'dir', file='a.ini', section='s')", 'line 6 has no value'],
  ["lookup('ini', 'a', file='twice.ini', section='s')", 'occurs twice'],
  ["lookup('ini', 'a', file='twice.ini', section='t', case_sensitive=true)", 'no section t'],
])('%s fails', async (value, message) => {
  expect(await run({ debug: { msg: `{{ ${value} }}` } })).toMatchObject({
    exitCode: 2,
    stdout: expect.stringContaining(message),
  })
})

it('converts the text of a templated condition to a boolean, and never evaluates it as code', async () => {
  expect(await run({ fail: {}, when: '{{ no }}' })).toMatchObject({ exitCode: 0 })
  for (const that of ['{{ code }}', '{{ [code] }}', '{{ [true, false] }}'])
    expect((await run({ assert: { that } })).exitCode).toBe(2)
})

it('defaults ansible_user to remote_user, then to -u', async () => {
  const debug = { msg: '{{ ansible_user }}' }
  expect((await run({ debug }, ['-u', 'ops'])).messages).toEqual(['h1: ops'])
  expect((await run({ debug, remote_user: '{{ ansible_user }}2' }, ['-u', 'ops'])).messages).toEqual([
    'h1: ops2',
  ])
})

it('skips undefined candidates in with_first_found', async () => {
  const ran = await run({
    debug: { msg: '{{ item | basename }}' },
    with_first_found: [{ files: ['{{ deep }}.ini', 'a.ini'] }],
  })
  expect(ran.messages).toEqual(['h1: a.ini'])
})

it('accepts cacheable in the key=value form of set_fact', async () => {
  expect((await run({ set_fact: 'cacheable=no a={{ 1 }}' })).exitCode).toBe(0)
})

it('supports the timedout test', async () => {
  const failed_when = 'r is not timedout or r.timedout.period != 1'
  expect((await run({ command: 'sleep 30', timeout: 1, register: 'r', failed_when })).exitCode).toBe(0)
})
