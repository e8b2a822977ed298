import { describe, expect, it } from 'vitest'
import { load } from './support.js'

const output = (value: unknown) => ({ inventory: { sensitive: false, type: 'dynamic', value } })
const state = (resources: unknown[], outputs = {}) => ({ version: 4, lineage: 'a', outputs, resources })
const resource = (type: string, ...instances: object[]) => ({ mode: 'managed', type, name: 'it', instances })
const read = (json: unknown, name = 'hosts.json') => load({ [name]: JSON.stringify(json) }, [name])

describe('the Terraform output named inventory', () => {
  const groups = {
    cluster: {
      vars: { token: '{{ 1 }} <%= 1 %>' },
      children: {
        server: ['s2', 's1'],
        agent: { hosts: { a1: { ansible_host: '192.0.2.1', labels: { a: 1 } }, a2: null }, vars: null },
      },
    },
  }

  it.each([
    ['hosts.json', output(groups)],
    ['terraform.tfstate', state([], output(groups))],
  ])('is read from %s without evaluating templates', (name, json) => {
    const { inventory, messages, value } = read(json, name)
    expect(messages).toEqual([])
    expect(inventory.hostsOf('cluster')).toEqual(['s2', 's1', 'a1', 'a2'])
    expect([value('a1', 'labels'), value('s1', 'token')]).toEqual([{ a: 1 }, '{{ 1 }} <%= 1 %>'])
  })
})

it('reads ansible_host and ansible_group resources, skipping deposed instances and other types', () => {
  const host = (name: string, groups: string[] | null) => ({
    attributes: { name, groups, variables: { a: name } },
  })
  const { inventory, hosts, messages, value } = read(
    state([
      { ...resource('ansible_host', host('h1', ['gpu', 'zone']), host('h2', null)), module: 'module.pool' },
      resource('ansible_host', { ...host('gone', ['gpu']), deposed: '1a2b' }),
      resource('ansible_group', { attributes: { name: 'agent', children: ['gpu'], variables: { b: '1' } } }),
      resource('aws_instance', host('other', null)),
    ]),
  )
  expect([messages, hosts]).toEqual([[], ['h1', 'h2']])
  expect(['agent', 'zone', 'ungrouped'].map((name) => inventory.hostsOf(name))).toEqual([
    ['h1'],
    ['h1'],
    ['h2'],
  ])
  expect([value('h1', 'a'), value('h1', 'b')]).toEqual(['h1', '1'])
})

it('reads the resources of the provider nbering/ansible', () => {
  const { messages, value } = read(
    state([
      resource('ansible_host', {
        attributes: { inventory_hostname: 'h1', groups: ['web'], vars: { a: '1' } },
      }),
      resource('ansible_group', {
        attributes: { inventory_group_name: 'web', children: null, vars: { b: '2' } },
      }),
    ]),
  )
  expect([messages, value('h1', 'a'), value('h1', 'b')]).toEqual([[], '1', '2'])
})

it('skips the state backup in a directory', () => {
  const text = (host: string) => JSON.stringify(state([], output({ agent: [host] })))
  const files = { 'in/terraform.tfstate': text('new'), 'in/terraform.tfstate.backup': text('old') }
  expect(load(files, ['in']).hosts).toEqual(['new'])
})

it('does not mistake an inventory with a group named lineage for a state', () => {
  expect(read({ lineage: { hosts: { a: { sensitive: true, type: 'x' } } } }).hosts).toEqual(['a'])
})

it.each([
  [{ ips: output([]).inventory }, /no hosts in an output named inventory; the outputs are: ips/],
  [{}, /no hosts in an output named inventory; the outputs are: none/],
  [state([resource('ansible_host_var', {})]), /ansible_host_var.it is not read/],
  [state([]), /or in ansible_host resources; the outputs are: none/],
  [output('a-password'), /inventory must be a map/],
  [output({ agent: { host: ['a'] } }), /inventory\.agent\.host is unknown/],
  [output({ agent: [null] }), /inventory\.agent has a host without a name/],
  [output({ agent: ['a b'] }), /"a b" has a character/],
  [output({ agent: { hosts: { a: 'a-password' } } }), /inventory\.agent\.hosts\.a must be a map/],
  [output({ agent: { hosts: { a: { ansible_host: '' } } } }), /ansible_host of a is empty/],
  [{ lineage: 'a', encrypted_data: 'a-password' }, /the state is encrypted: use/],
  [{ ...state([]), version: 3 }, /only version 4/],
  [{ format_version: '1.0' }, /`show -json` is not read/],
])('rejects %j', (json, message) => {
  const { messages } = read(json)
  expect(messages).toEqual([expect.stringMatching(message)])
  expect(messages[0]).not.toContain('a-password')
})
