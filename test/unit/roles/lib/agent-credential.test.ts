import { expect, it } from 'vitest'
import { k3sTokenForms } from '../../../../roles/k3s_agent/functions/agent.js'
import { k3sKeptRisks } from '../../../../roles/k3s_cluster/functions/status.js'
import { credentialOf, secretOf } from '../../../../roles/lib/k3s/agent-credential.js'
import { parseToken } from '../../../../roles/lib/ownership/k3s/token.js'

const [server, separate, own] = ['K10aa::server:all', 'K10aa::node:agents', 'abcdef.0123456789abcdef']

it.each([
  ['a new agent', {}, 'new', null],
  ['an agent with its own token', { present: `K10aa::${own}` }, 'own', `K10aa::${own}`],
  ['an agent that has missed a new CA', { present: `K10bb::${own}` }, 'own', `K10aa::${own}`],
  ['an agent while no server answers', { present: `K10bb::${own}`, server: null }, 'own', `K10bb::${own}`],
  ['an agent with the token of the servers', { present: server }, 'kept', server],
  ['an agent with their password', { present: 'all' }, 'kept', server],
  ['an agent with a former token of the servers', { present: 'K10aa::server:old' }, 'new', null],
  ['a new agent, with agent_token', { agent: separate }, 'shared', separate],
  ['a new agent, with agent_token and a time limit', { agent: separate, expires: true }, 'new', null],
  ['an agent with agent_token', { agent: separate, present: 'agents' }, 'kept', separate],
  ['a new agent, if agent_token equals token', { agent: 'K10aa::node:all' }, 'new', null],
])('chooses the token of %s', (_title, given, kind, token) => {
  const tokens = { present: null, server: `${server}\n`, agent: `${server}\n`, expires: false, ...given }
  expect(credentialOf(tokens)).toEqual({ kind, token })
})

it('replaces the forms of a token without naming the password of the servers', () => {
  expect(k3sTokenForms('old', server)).toEqual(['K10aa::server:old', 'old'])
})

it.each([
  ['0', undefined],
  ['1h30m', '1970-01-01T01:30:00Z'],
])('lets a token with the time limit %s expire at %s', (ttl, time) => {
  expect(secretOf(own, 'a', ttl, 0).data.expiration).toBe(time && btoa(time))
})

it.each([
  [server, {}, 1],
  ['all', {}, 1],
  ['agents', { 'agent-token': '***' }, 0],
  [`K10aa::${own}`, {}, 0],
])('status judges an agent with %s, and servers with %j', (token, settings, count) => {
  const hostvars = {
    s: { k3s_actual: { role: 'server', settings }, k3s_user_config: { 'secrets-encryption': false } },
    a: { k3s_actual: { role: 'agent', token_kind: parseToken(token).kind } },
  }
  expect(k3sKeptRisks(['s'], ['a'], hostvars as never)['agent-token']).toHaveLength(count)
})

it.each([
  ['v1.34.1+k3s1', true],
  ['v1.34.3+k3s3', false],
])('the advice to encrypt the Secrets of %s names the versions that can: %s', (installed, needsUpgrade) => {
  const hostvars = { s: { k3s_actual: { role: 'server', settings: {}, installed }, k3s_user_config: {} } }
  const [advice] = k3sKeptRisks(['s'], [], hostvars as never)['plain-secrets']
  expect(/upgrade.*v1\.34\.3\+k3s3.*then add/.test(advice!)).toBe(needsUpgrade)
})
