import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Lab, openLab } from '../../lab/lab.js'
import { convergesOn, runOn } from '../../lab/modules/converge.js'
import { connectLabHost, type LabModuleHost } from '../../lab/modules/hosts.js'
import { connectWithShell, slowTestShells } from '../../lab/modules/shells.js'
import { ourLabDir } from '../../lab/ours.js'

const name = 'agent-1'
/** A string with the special characters of the shell, SQL and option files. */
const hostile = `a'b"c\\d $(id) \`id\` #x;--%s é`

let lab: Lab
let host: LabModuleHost

const sh = async (command: string) =>
  (await host.query({ body: `{ ${command}\n} 2>&1`, timeoutMs: 300_000 })).stdout.toString().trim()
const play = (module: string, args: unknown, apply = true) => runOn(host, module, args, apply)
const converges = (module: string, args: unknown) => convergesOn(host, module, args)
const summary = async (module: string, args: unknown) => (await play(module, args, false)).change?.summary

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh(name)
  host = await connectLabHost(lab, name)
  // Before the databases are installed, check mode predicts a change that requires their clients.
  const predicted = await play('postgresql_db', { name: 'shop' }, false)
  expect(predicted.change?.requires).toEqual(['command:psql'])
  expect((await play('mysql_db', { name: 'shop' }, false)).change?.requires).toEqual(['command:mysql'])
  const packages = ['mariadb-server', 'postgresql', 'busybox']
  await play('apt', { name: packages, update_cache: true, install_recommends: false })
  // Trust all socket connections, not only those of the postgres user.
  await sh(
    "sed -i 's/peer/trust/' /etc/postgresql/*/main/pg_hba.conf; systemctl start mariadb; systemctl restart postgresql",
  )
  // Installing two database servers is slow.
}, 900_000)
afterAll(async () => {
  await host?.close()
})

describe.each(slowTestShells)('under %s', (shell) => {
  const db = `shop ${shell}`
  beforeAll(async () => {
    await host.close()
    host = await connectWithShell(lab, name, shell)
  })

  test('mysql_db, mysql_user, mysql_query and mysql_variables', async () => {
    await converges('mysql_db', { name: [db, 'x`y'], encoding: 'utf8', collation: 'utf8_general_ci' })
    const login = { login_user: 'shop', login_password: hostile }
    const user = { name: 'shop', password: hostile, priv: `${db}.*:ALL/*.*:PROCESS,REPLICATION CLIENT` }
    await converges('mysql_user', user)
    const queried = await play('mysql_query', {
      ...login,
      query: 'SELECT CURRENT_USER() AS me, %s AS text, NULL AS no, 7 AS n',
      positional_args: [hostile],
    })
    expect(queried.fields.query_result).toEqual([[{ me: 'shop@localhost', text: hostile, no: null, n: 7 }]])
    expect(await summary('mysql_user', { ...user, password: 'other' })).toEqual([
      'set the password of shop@localhost',
    ])
    await converges('mysql_user', { ...user, priv: { [`${db}.*`]: 'SELECT,INSERT,GRANT' } })
    await converges('mysql_user', { ...user, priv: `${db}.*:UPDATE`, append_privs: true })
    await converges('mysql_user', { ...user, priv: `${db}.*:UPDATE,GRANT`, subtract_privs: true })
    const grants = await play('mysql_query', { query: 'SHOW GRANTS FOR shop@localhost' }, false)
    expect(JSON.stringify(grants.fields.query_result)).toContain(`GRANT SELECT, INSERT ON \`${db}\`.* TO`)
    const create = {
      login_db: db,
      query: ['CREATE TABLE t (a int, b text)', 'INSERT INTO t VALUES (1, %(b)s), (2, NULL)'],
      named_args: { b: 'x;y\\' },
    }
    expect((await play('mysql_query', create)).fields).toMatchObject({ changed: true, rowcount: [0, 2] })
    const read = await play('mysql_query', { login_db: db, query: 'SELECT * FROM t' }, false)
    expect(read.change).toBeUndefined()
    expect(read.fields).toMatchObject({
      query_result: [
        [
          { a: 1, b: 'x;y\\' },
          { a: 2, b: null },
        ],
      ],
      rowcount: [2],
    })
    const target = `/root/${shell}.sql.gz`
    await play('mysql_db', { name: db, state: 'dump', target })
    await play('mysql_db', { name: `${db} 2`, state: 'import', target })
    const copy = { login_db: `${db} 2`, query: 'SELECT count(*) AS n FROM t' }
    expect((await play('mysql_query', copy)).fields.query_result).toEqual([[{ n: 2 }]])
    await converges('mysql_user', { name: 'shop', tls_requires: { SSL: null } })
    await converges('mysql_user', { name: 'shop', host_all: true, state: 'absent' })
    await converges('mysql_db', { name: [db, `${db} 2`, 'x`y'], state: 'absent' })
    const value = slowTestShells.indexOf(shell) + 200
    await converges('mysql_variables', { variable: 'max_connections', value })
    expect((await play('mysql_variables', { variable: 'max_connections' })).fields.msg).toBe(`${value}`)
  })

  test('keeps a MySQL password out of error messages and the process list', async () => {
    const secret = 'very secret'
    const rejected = await play('mysql_db', {
      name: 'x',
      login_user: 'root',
      login_password: secret,
      login_host: '127.0.0.1',
    }).catch((e) => e)
    expect(rejected.message).toContain('Access denied')
    expect(JSON.stringify(rejected)).not.toContain(secret)
    await converges('mysql_user', { name: 'slow', password: secret })
    const query = { query: ['SELECT SLEEP(2)', 'DO 0'], login_user: 'slow', login_password: secret }
    // The host's shell runs commands sequentially, so poll ps in the background until the client appears. The brackets stop
    // grep from matching the polling command itself.
    const pollProcessList =
      'for i in $(seq 600); do ps -ef >/run/ps; ! grep -q "user=[s]low" /run/ps || break; sleep 0.1; done'
    await sh(`(${pollProcessList}) >/dev/null 2>&1 &`)
    await play('mysql_query', query)
    const ps = await sh('cat /run/ps; rm /run/ps')
    expect(ps).toContain('--user=slow')
    expect(ps).not.toContain(secret)
    await converges('mysql_user', { name: 'slow', state: 'absent' })
  })

  test('postgresql_db, postgresql_user, postgresql_privs and postgresql_query', async () => {
    const user = { name: `a"b ${shell}`, password: hostile, role_attr_flags: 'CREATEDB,NOSUPERUSER' }
    await converges('postgresql_user', user)
    expect(await summary('postgresql_user', { ...user, password: 'other' })).toEqual([
      `set the password of ${user.name}`,
    ])
    await converges('postgresql_user', {
      ...user,
      role_attr_flags: 'NOCREATEDB',
      conn_limit: 5,
      expires: 'infinity',
      comment: "it's",
    })
    const database = {
      name: db,
      owner: user.name,
      encoding: 'UTF-8',
      lc_collate: 'C',
      lc_ctype: 'C',
      template: 'template0',
    }
    await converges('postgresql_db', database)
    await expect(play('postgresql_db', { ...database, lc_collate: 'x' })).rejects.toThrow(
      'it cannot be changed',
    )
    await converges('postgresql_db', { ...database, owner: 'postgres', conn_limit: 9, comment: 'x' })
    const login = { login_db: db, login_user: user.name, login_password: hostile, login_host: '127.0.0.1' }
    const query = 'SELECT current_user AS me, %s AS text, NULL AS no, 7 AS n, 1.5 AS f, true AS yes'
    const queried = await play('postgresql_query', { ...login, query, positional_args: [hostile] })
    expect(queried.fields).toMatchObject({
      query_result: [{ me: user.name, text: hostile, no: null, n: 7, f: 1.5, yes: true }],
      statusmessage: 'SELECT 1',
      rowcount: 1,
    })
    const create = {
      login_db: db,
      query: ['CREATE TABLE t (a int, b text)', "INSERT INTO t VALUES (1, 'x;\\! id')"],
    }
    expect((await play('postgresql_query', create)).fields).toMatchObject({
      changed: true,
      rowcount: 1,
      statusmessage: 'INSERT 0 1',
    })
    const noMatchUpdate = { login_db: db, query: 'UPDATE t SET a = 2 WHERE a = 7 RETURNING a' }
    expect((await play('postgresql_query', noMatchUpdate)).fields).toMatchObject({
      changed: false,
      rowcount: 0,
      statusmessage: 'UPDATE 0',
    })
    const read = await play('postgresql_query', { login_db: db, query: 'SELECT * FROM t' }, false)
    expect([read.change, read.fields.query_result]).toEqual([undefined, [{ a: 1, b: 'x;\\! id' }]])
    const roles = [user.name]
    await converges('postgresql_privs', { login_db: db, roles, privs: 'SELECT,INSERT', objs: 't' })
    await converges('postgresql_privs', {
      login_db: db,
      roles,
      privs: 'ALL',
      objs: 'ALL_IN_SCHEMA',
      grant_option: true,
    })
    await converges('postgresql_privs', { login_db: db, roles, privs: 'INSERT', objs: 't', state: 'absent' })
    await converges('postgresql_privs', {
      login_db: db,
      roles: 'PUBLIC',
      type: 'database',
      privs: 'ALL',
      state: 'absent',
    })
    await converges('postgresql_privs', {
      login_db: db,
      roles,
      type: 'schema',
      privs: 'CREATE,USAGE',
      objs: 'public',
    })
    await converges('postgresql_privs', { login_db: db, roles, type: 'group', objs: 'pg_monitor' })
    await converges('postgresql_privs', {
      login_db: db,
      roles,
      type: 'default_privs',
      privs: 'SELECT',
      objs: 'TABLES',
    })
    await converges('postgresql_privs', {
      login_db: db,
      roles,
      type: 'default_privs',
      privs: 'ALL',
      objs: 'ALL_DEFAULT',
    })
    await converges('postgresql_privs', {
      login_db: db,
      roles,
      type: 'function',
      privs: 'EXECUTE',
      objs: 'lower(text)',
      schema: 'pg_catalog',
    })
    const removed = await play(
      'postgresql_privs',
      { login_db: db, roles: 'nobody', privs: 'ALL', objs: 't' },
      false,
    )
    expect(removed.change?.requires).toEqual(['role:nobody'])
    const target = `/tmp/${shell}.sql.gz`
    await play('postgresql_db', { name: db, state: 'dump', target })
    await converges('postgresql_db', { name: `${db} 2` })
    await play('postgresql_db', { name: `${db} 2`, state: 'restore', target })
    const copy = { login_db: `${db} 2`, query: 'SELECT count(*) AS n FROM t' }
    expect((await play('postgresql_query', copy)).fields.query_result).toEqual([{ n: 1 }])
    for (const one of [`${db} 2`, db])
      await converges('postgresql_db', { name: one, state: 'absent', force: true })
    await converges('postgresql_user', { name: user.name, state: 'absent' })
  })

  test('postgresql_ext', async () => {
    await converges('postgresql_ext', {
      name: 'pg_trgm',
      login_db: 'postgres',
      schema: 'public',
      comment: 'x',
    })
    await converges('postgresql_ext', { name: 'pg_trgm', login_db: 'postgres', state: 'absent' })
    await expect(play('postgresql_ext', { name: 'none', login_db: 'postgres' })).rejects.toThrow(
      'is not available',
    )
    const predicted = await play('postgresql_ext', { name: 'pg_trgm', login_db: 'none' }, false)
    expect(predicted.change?.requires).toEqual(['database:none'])
  })
})

test('mysql_user sets a password together with a plugin', async () => {
  const login = (password: string) =>
    play('mysql_query', { query: 'SELECT 1', login_user: 'both', login_password: password })
  await converges('mysql_user', { name: 'both', password: 'one', plugin: 'mysql_native_password' })
  await expect(login('')).rejects.toThrow('Access denied')
  await login('one')
  await play('mysql_query', { query: "INSTALL SONAME 'auth_ed25519'" })
  await play('mysql_user', { name: 'both', password: 'two', plugin: 'ed25519' })
  await login('two')
})

test('mysql_db does not use the local socket if login_port differs from the server’s port', async () => {
  await expect(play('mysql_db', { name: 'x', state: 'absent', login_port: 3307 })).rejects.toThrow(
    'login_port is 3307',
  )
})

test.each([
  ['-- all\nSELECT 1 AS a; -- done', [{ a: 1 }]],
  [
    "/* x /* ; */ */ SELECT 'INSERT INTO; x' AS a, $q$;'$q$ /* y */ AS \"update\"",
    [{ a: 'INSERT INTO; x', update: ";'" }],
  ],
  ['SELECT 1 AS a; SELECT 2 AS a', [{ a: 2 }]],
  ['SELECT json_agg(v) AS a FROM (VALUES (1), (2)) v(n)', [{ a: [{ n: 1 }, { n: 2 }] }]],
  ['CREATE TEMP TABLE t AS SELECT 1 AS a; SELECT a FROM t FOR UPDATE', [{ a: 1 }]],
  [
    "CREATE TEMP TABLE t (a text, b text); WITH n AS (SELECT 'x') INSERT INTO t SELECT * FROM n RETURNING *",
    [{ a: 'x', b: null }],
  ],
  ['EXPLAIN (COSTS OFF) SELECT 1', [{ 'QUERY PLAN': 'Result' }]],
])('postgresql_query returns the rows of %j', async (query, rows) => {
  expect((await play('postgresql_query', { query })).fields).toMatchObject({
    query_result: rows,
    rowcount: 1,
  })
})

test('postgresql_privs revokes only the named default privileges', async () => {
  const args = { login_db: 'postgres', roles: 'pg_monitor', type: 'default_privs' }
  await converges('postgresql_privs', { ...args, objs: 'TABLES,SEQUENCES', privs: 'SELECT,UPDATE' })
  await converges('postgresql_privs', { ...args, objs: 'TABLES', privs: 'UPDATE', state: 'absent' })
  expect(await summary('postgresql_privs', { ...args, objs: 'TABLES', privs: 'SELECT' })).toBeUndefined()
  expect(
    await summary('postgresql_privs', { ...args, objs: 'SEQUENCES', privs: 'SELECT,UPDATE' }),
  ).toBeUndefined()
})

test('postgresql_db restores SQL as session_role', async () => {
  await sh("echo 'SELECT current_user;' >/tmp/role.sql")
  const args = { name: 'postgres', state: 'restore', target: '/tmp/role.sql', session_role: 'pg_monitor' }
  expect((await play('postgresql_db', args)).fields.msg).toContain('pg_monitor')
})

// This test must be last, because it stops the servers.
test('reports a stopped server', async () => {
  // Debian's postgresql unit only starts the instances, and does not wait until they stop.
  await sh("systemctl stop postgresql 'postgresql@*' mariadb")
  for (const module of ['postgresql_db', 'mysql_db']) {
    const { change } = await play(module, { name: 'x' }, false)
    expect(change?.requires?.[0]).toMatch(/^unit:/)
    await expect(play(module, { name: 'x' })).rejects.toThrow('the database server does not answer')
  }
})
