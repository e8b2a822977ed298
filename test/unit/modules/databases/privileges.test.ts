import { describe, expect, test } from 'vitest'
import {
  grantStatement,
  planGrants,
  readGrants,
  readPrivileges,
} from '../../../../runner/modules/databases/lib/mysql-grants.js'
import { changesTarget } from '../../../../runner/modules/databases/lib/postgresql-privileges.js'

const grants = (...lines: string[]) => readGrants(lines.map((line) => ({ Grants: line })))

describe('MySQL privileges', () => {
  const currentGrants = grants(
    "GRANT USAGE ON *.* TO `a`@`localhost` IDENTIFIED BY PASSWORD '*1'",
    'GRANT SELECT, INSERT (`b`, `a`) ON `shop`.`items` TO `a`@`localhost` WITH GRANT OPTION',
    'GRANT `role` TO `a`@`localhost`',
  )
  const steps = (priv: string, mode: 'set' | 'append' | 'subtract' = 'set') =>
    planGrants(currentGrants, readPrivileges(priv), mode).flatMap((step) => grantStatement(step, 'a'))

  test('existing privileges match in any order and case', () => {
    expect(steps('shop.items:insert (A,b),GRANT,select')).toEqual([])
    expect(steps('shop.items:SELECT', 'append')).toEqual([])
  })

  test('missing privileges are granted and surplus ones revoked', () => {
    expect(steps('shop.*:ALL/*.*:REPLICATION CLIENT')).toEqual([
      'GRANT REPLICATION CLIENT ON *.* TO a',
      'REVOKE GRANT OPTION ON `shop`.`items` FROM a',
      'REVOKE SELECT, INSERT (`a`, `b`) ON `shop`.`items` FROM a',
      'GRANT ALL ON `shop`.* TO a',
    ])
    expect(steps('shop.items:SELECT,DELETE', 'subtract')).toEqual(['REVOKE SELECT ON `shop`.`items` FROM a'])
  })

  test('recognizes the expanded ALL of MySQL 8 and the privilege names of MariaDB', () => {
    const all =
      'SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, RELOAD, SHUTDOWN, PROCESS, FILE, REFERENCES, INDEX, ALTER, SHOW DATABASES, ' +
      'SUPER, CREATE TEMPORARY TABLES, LOCK TABLES, EXECUTE, REPLICATION SLAVE, REPLICATION CLIENT, CREATE VIEW, SHOW VIEW, ' +
      'CREATE ROUTINE, ALTER ROUTINE, CREATE USER, EVENT, TRIGGER, CREATE TABLESPACE, CREATE ROLE, DROP ROLE'
    const mysql = grants(`GRANT ${all} ON *.* TO \`a\`@\`%\``, 'GRANT BACKUP_ADMIN ON *.* TO `a`@`%`')
    expect(planGrants(mysql, readPrivileges('*.*:ALL'), 'set')).toEqual([])
    const mariadb = grants('GRANT BINLOG MONITOR ON *.* TO `a`@`%`')
    expect(planGrants(mariadb, readPrivileges('*.*:REPLICATION CLIENT'), 'set')).toEqual([])
  })

  test('rejects a malformed privilege string', () => {
    expect(() => readPrivileges('shop:ALL')).toThrow("'shop' is not a table")
    expect(() => readPrivileges('shop')).toThrow('has no privileges')
  })
})

describe('PostgreSQL privileges', () => {
  const entry = (role: string, name: string, mayGrant = false) => ({ role, isPublic: false, name, mayGrant })
  const target = {
    name: 't',
    fresh: false,
    entries: [entry('a', 'SELECT')],
    everything: ['SELECT', 'INSERT'],
  }
  const a = { sql: '"a"', name: 'a', isPublic: false }
  const differs = (state: 'present' | 'absent', privilege: string, mayGrant?: boolean) =>
    changesTarget(target, { state, privileges: [privilege], grantees: [a], mayGrant })

  test('an object changes only if a privilege is missing or surplus', () => {
    expect([differs('present', 'SELECT'), differs('present', 'ALL')]).toEqual([false, true])
    expect([differs('present', 'SELECT', true), differs('present', 'SELECT', false)]).toEqual([true, false])
    expect([differs('absent', 'INSERT'), differs('absent', 'ALL')]).toEqual([false, true])
  })
})
