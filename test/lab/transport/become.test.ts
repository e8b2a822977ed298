import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { Secret } from '../../../runner/secrets/secret.js'
import { createTransport } from '../../../runner/transport/index.js'
import type { Become, Connection, Script } from '../../../runner/transport/transport.js'
import { exited } from '../../support/shells.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { firstHostOfKind, targetOf } from './hosts.js'

const lab = openLab(ourLabDir())
const name = firstHostOfKind(lab, 'agent')
const password = "p'w $x"

/** Creates one user for each kind of sudo behaviour. `cleanupScript` removes them again. */
const setupScript = `set -e
for user in tsp-asks tsp-no tsp-tty tsp-noise tsp-nologin tsp-lecture tsp-pty; do
  shell=/bin/bash
  [ "$user" != tsp-nologin ] || shell=/usr/sbin/nologin
  useradd -m -s "$shell" "$user"
  printf '%s:%s\\n' "$user" "$password" | chpasswd
  install -d -m 700 -o "$user" "/home/$user/.ssh"
  install -m 600 -o "$user" /home/debian/.ssh/authorized_keys "/home/$user/.ssh/authorized_keys"
done
cat >/etc/sudoers.d/tsp <<'END'
tsp-asks ALL=(ALL) ALL
Defaults:tsp-lecture lecture=always, passwd_tries=1
tsp-lecture ALL=(ALL) ALL
Defaults:tsp-pty use_pty
tsp-pty ALL=(ALL) ALL
Defaults:tsp-tty requiretty
tsp-tty ALL=(ALL) NOPASSWD: ALL
END
echo 'echo noise of a login; echo more >&2' | tee /home/tsp-noise/.bashrc >/home/tsp-noise/.profile
`
const cleanupScript = `rm -f /etc/sudoers.d/tsp
for user in tsp-asks tsp-no tsp-tty tsp-noise tsp-nologin tsp-lecture tsp-pty; do userdel -r "$user" 2>/dev/null; done
true`

const open: Connection[] = []
async function connectAs(user: string): Promise<Connection> {
  const connection = await createTransport().connect(targetOf(lab, name, { user }))
  open.push(connection)
  return connection
}
const asRoot = (overrides: Partial<Become> = {}): { become: Become } => ({
  become: { method: 'sudo', user: 'root', ...overrides },
})
const countAuthFailures = async (program: 'sudo' | 'su'): Promise<number> => {
  const host = await connectAs('debian')
  const body = `journalctl -q -o cat --since -1hour _COMM=${program} | grep -c "authentication failure" || true`
  return Number((await exited(host, { body }, asRoot())).stdout)
}

beforeAll(async () => {
  const host = await connectAs('debian')
  const done = await exited(host, { body: `${cleanupScript}\n${setupScript}`, vars: { password } }, asRoot())
  if (done.code !== 0) throw new Error(done.stderr)
})
afterEach(async () => {
  for (const connection of open.splice(0)) await connection.close()
})
afterAll(async () => {
  const host = await connectAs('debian')
  await exited(host, { body: cleanupScript }, asRoot())
  await host.close()
})

describe('sudo', () => {
  const whoami: Script = { body: 'id -un; echo "$HOME"' }

  it('works without a password, concurrently with commands of the login user', async () => {
    const host = await connectAs('debian')
    const [plain, become, plainAgain] = await Promise.all([
      exited(host, whoami),
      exited(host, whoami, asRoot()),
      exited(host, whoami),
    ])
    expect([plain.stdout, become.stdout]).toEqual(['debian\n/home/debian\n', 'root\n/root\n'])
    expect(plainAgain.stdout).toBe(plain.stdout)
  })

  it('becomes a user other than root', async () => {
    const host = await connectAs('debian')
    expect((await exited(host, whoami, asRoot({ user: 'www-data' }))).stdout).toMatch(/^www-data\n/)
  })

  it.each(['tsp-asks', 'tsp-lecture', 'tsp-pty'])('works with a password, as %s', async (user) => {
    const host = await connectAs(user)
    const options = asRoot({ password: new Secret(password) })
    expect((await exited(host, whoami, options)).stdout).toBe('root\n/root\n')
    expect((await exited(host, { body: 'cat', stdin: 'x' }, options)).stdout).toBe('x')
  })

  it('never shows the password in the process list or the environment', async () => {
    const host = await connectAs('tsp-asks')
    const body = `all=$(cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null | tr "\\0" "\\n")
      case "$all" in *"$needle"*) echo seen ;; *sudo*) echo hidden ;; esac`
    const found = await exited(
      host,
      { body, vars: { needle: password } },
      asRoot({ password: new Secret(password) }),
    )
    expect(found.stdout).toBe('hidden\n')
  })

  it.each(['tsp-asks', 'tsp-lecture'])('tries a wrong password only once, as %s', async (user) => {
    const before = await countAuthFailures('sudo')
    const host = await connectAs(user)
    const options = asRoot({ password: new Secret('wrong') })
    const refused = { code: 'become', message: 'sudo rejected the password to become root' }
    await expect(host.run(whoami, options)).rejects.toMatchObject(refused)
    await expect(host.run(whoami, options)).rejects.toMatchObject(refused)
    await expect(host.upload(Buffer.from('x'), '/tmp/tsp-never', options)).rejects.toMatchObject(refused)
    expect((await exited(host, whoami)).stdout).toMatch(user)
    expect(await countAuthFailures('sudo')).toBe(before + 1)
  })

  it.each([
    ['tsp-asks', asRoot(), /sudo requires a password to become root, and none is set/],
    ['tsp-no', asRoot({ password: new Secret(password) }), /sudo does not allow this user to become root/],
    ['tsp-tty', asRoot(), /requiretty/],
    ['debian', asRoot({ user: 'nobody-knows' }), /the become user nobody-knows does not exist/],
    ['debian', asRoot({ user: "a'b" }), /invalid user name/],
    ['debian', asRoot({ method: 'doas' }), /doas is not installed/],
    ['debian', asRoot({ method: 'su' }), /su requires a password to become root, and none is set/],
  ])('reports why %s cannot become another user', async (user, options, message) => {
    const host = await connectAs(user)
    await expect(host.run(whoami, options)).rejects.toMatchObject({
      code: 'become',
      message: expect.stringMatching(message),
    })
  })

  it.each(['tsp-asks', 'tsp-pty'])('kills processes started by root on timeout, as %s', async (user) => {
    const host = await connectAs(user)
    const options = asRoot({ password: new Secret(password) })
    const body = 'setsid sleep 4321 & sleep 4321; echo never'
    expect((await host.run({ body, timeoutMs: 500 }, options)).kind).toBe('timedOut')
    expect((await exited(host, { body: 'pgrep -fx "sleep 4321"' }, options)).stdout).toBe('')
  })

  it.each(['tsp-asks', 'tsp-pty'])('uploads as the become user, logged in as %s', async (user) => {
    const host = await connectAs(user)
    const options = asRoot({ password: new Secret(password) })
    const path = '/root/tsp upload'
    const content = Buffer.alloc(3_000_000, 'tsplay\0')
    expect(await host.upload(content, path, options)).toMatchObject({ kind: 'exited', code: 0 })
    const body = 'stat -c "%s %a %U" "$path"; sha256sum <"$path"; rm "$path"'
    const { stdout } = await exited(host, { body, vars: { path } }, options)
    expect(stdout).toMatch(/^3000000 600 root\n/)
  })
})

describe('su', () => {
  it('accepts a password, and tries a wrong one only once', async () => {
    const host = await connectAs('debian')
    const su = (passwordText: string): { become: Become } =>
      asRoot({ method: 'su', user: 'tsp-asks', password: new Secret(passwordText) })
    expect((await exited(host, { body: 'id -un' }, su(password))).stdout).toBe('tsp-asks\n')
    const before = await countAuthFailures('su')
    const other = await connectAs('debian')
    for (let times = 0; times < 2; times++)
      await expect(other.run({ body: 'id -un' }, su('wrong'))).rejects.toMatchObject({
        code: 'become',
        message: 'su rejected the password to become tsp-asks',
      })
    expect(await countAuthFailures('su')).toBe(before + 1)
  })

  it('needs no password from root, even if the target user has no login shell', async () => {
    const host = await connectAs('root')
    const { stdout } = await exited(host, { body: 'id -un' }, asRoot({ method: 'su', user: 'tsp-nologin' }))
    expect(stdout).toBe('tsp-nologin\n')
  })
})

describe('the host logs', () => {
  it('record the become commands but not the password', async () => {
    const host = await connectAs('debian')
    const body = `logs=$(journalctl -q -o export --since -1hour | tr "\\0" "\\n"; cat /var/log/auth.log /var/log/syslog 2>/dev/null)
      case "$logs" in *"$needle"*) echo seen ;; *tsp-asks*COMMAND=*) echo hidden ;; esac`
    const found = await exited(host, { body, vars: { needle: password } }, asRoot())
    expect(found.stdout).toBe('hidden\n')
  })
})

describe('a login', () => {
  it('works despite output from the shell startup files', async () => {
    const host = await connectAs('tsp-noise')
    expect(await exited(host, { body: 'echo mine' })).toMatchObject({ stdout: 'mine\n', stderr: '' })
    expect(await host.upload(Buffer.from('x'), '/home/tsp-noise/new')).toMatchObject({
      kind: 'exited',
      code: 0,
    })
    expect((await exited(host, { body: 'cat ~/new' })).stdout).toBe('x')
  })

  it('without a shell fails with a clear error', async () => {
    const host = await connectAs('tsp-nologin')
    await expect(host.run({ body: 'true' })).rejects.toMatchObject({
      code: 'shell',
      message: expect.stringMatching(/the host started no shell.*not available/),
    })
  })
})
