import { expect, test } from 'vitest'
import { isPostgresqlPassword } from '../../../../runner/modules/databases/lib/postgresql-password.js'
import { isReadOnly, substituteArgs } from '../../../../runner/modules/databases/lib/queries.js'

test.each([
  ["SELECT count(*) FROM users WHERE name = 'delete (x)'", true],
  ['  (SELECT 1) UNION (SELECT 2) -- drop', true],
  ['WITH t AS (SELECT 1) SELECT * FROM t', true],
  ['SHOW server_version', true],
  ['WITH t AS (DELETE FROM a RETURNING *) SELECT * FROM t', false],
  ['SELECT * INTO b FROM a', false],
  ['SELECT a FROM b FOR UPDATE', false],
  ['SELECT 1; DROP TABLE a', false],
  ['SELECT pg_terminate_backend(1)', false],
  ['SELECT public.own_function(1)', false],
  ['-- all\nSELECT 1', true],
  ['SELECT 1 -- one\n; DROP TABLE a', false],
  ["SELECT 1 /* it's */; DELETE FROM a WHERE b = 'c'", false],
  ['SELECT "own"(1)', false],
  ['UPDATE a SET b = 1', false],
])('%s is read-only: %s', (statement, expected) => {
  for (const dialect of ['mysql', 'postgresql'] as const)
    expect(isReadOnly(statement, dialect)).toBe(expected)
})

test('substitutes values for placeholders', () => {
  const literal = (value: unknown) => `<${value}>`
  expect(
    substituteArgs({ query: ["a LIKE 'x%%' AND b = %s OR %s"], positional_args: ['%s', 2] }, literal),
  ).toEqual(["a LIKE 'x%' AND b = <%s> OR <2>"])
  expect(substituteArgs({ query: ["LIKE 'x%'"] }, literal)).toEqual(["LIKE 'x%'"])
  expect(() => substituteArgs({ query: ['%(b)s'], named_args: { a: 1 } }, literal)).toThrow(
    'no value for %(b)s',
  )
})

// A password hash as stored by PostgreSQL 15.
const scram =
  'SCRAM-SHA-256$4096:unqqSS7xxFVpJDh8H0Zrqg==$RXLt02C2H9Pzii6OtjAXxvyTel+PjCIkGDshfJp2YDc=:De/XrZWZuClPStrAiCLWizpWK4PIk+CN/92RxUkXyiY='

test('compares a password with the stored hash', () => {
  expect(isPostgresqlPassword(scram, 'pass', 'a', 'scram-sha-256')).toBe(true)
  expect(isPostgresqlPassword(scram, 'other', 'a', 'scram-sha-256')).toBe(false)
  const md5 = 'md5bec341ed1505df4197f2b66fcff3946a'
  expect(isPostgresqlPassword(md5, 'pass', 'a', 'md5')).toBe(true)
  expect(isPostgresqlPassword(md5, 'pass', 'a', 'scram-sha-256')).toBe(false)
  expect(isPostgresqlPassword(md5, md5, 'a', 'scram-sha-256')).toBe(true)
  expect(isPostgresqlPassword(null, '', 'a', 'md5')).toBe(true)
})
