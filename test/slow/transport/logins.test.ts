import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { Secret } from '../../../runner/secrets/secret.js'
import { createTransport } from '../../../runner/transport/index.js'
import type { Become, Connection } from '../../../runner/transport/transport.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { targetOf } from '../../lab/transport/hosts.js'
import { startSshd, type TestSshd } from '../../lab/transport/own-sshd.js'
import { exited } from '../../support/shells.js'

const lab = openLab(ourLabDir())
const host = lab.hosts.filter(({ kind }) => kind === 'server').at(-1)!
const password = "d'oas $x"
const users = { fish: '/usr/bin/fish', tcsh: '/usr/bin/tcsh', doas: '/bin/bash' }
const noisyStartupScript = 'echo noise of a login\necho more of it >/dev/stderr\n'

/** Installs fish, tcsh and doas, creates a user for each, and configures doas. `cleanupScript` undoes this. */
const setupScript = `set -e
export DEBIAN_FRONTEND=noninteractive
apt-get -qq update
apt-get -qq -y install --no-install-recommends fish tcsh opendoas >/dev/null
${Object.entries(users)
  .map(([name, shell]) => `useradd -m -s ${shell} tsp-${name}`)
  .join('\n')}
for user in tsp-fish tsp-tcsh tsp-doas; do
  printf '%s:%s\\n' "$user" "$password" | chpasswd
  install -d -m 700 -o "$user" "/home/$user/.ssh"
  install -m 600 -o "$user" /home/debian/.ssh/authorized_keys "/home/$user/.ssh/authorized_keys"
done
printf %s "$noisy" >/home/tsp-tcsh/.cshrc
mkdir -p /home/tsp-fish/.config/fish
printf %s "$noisy" >/home/tsp-fish/.config/fish/config.fish
printf 'permit tsp-doas\\npermit nopass debian as tsp-fish\\n' >/etc/doas.conf
chmod 600 /etc/doas.conf
`
const cleanupScript = `rm -f /etc/doas.conf
for user in tsp-fish tsp-tcsh tsp-doas; do userdel -r "$user" 2>/dev/null; done
DEBIAN_FRONTEND=noninteractive apt-get -qq -y purge fish fish-common tcsh opendoas >/dev/null 2>&1
true`

const open: Connection[] = []
let sshd: TestSshd
async function connectAs(user: string, port = 22): Promise<Connection> {
  const aliasOption = `HostKeyAlias=${host.address}`
  const connection = await createTransport().connect(
    targetOf(lab, host.name, {
      user,
      port,
      sshArgs: [{ keyword: 'hostkeyalias', words: [aliasOption.slice(13)], place: 'test' }],
    }),
  )
  open.push(connection)
  return connection
}

beforeAll(async () => {
  const root = await connectAs('root')
  const done = await exited(root, {
    body: `${cleanupScript}\n${setupScript}`,
    vars: { password, noisy: noisyStartupScript },
  })
  if (done.code !== 0) throw new Error(done.stderr)
  await root.close()
  sshd = await startSshd(lab, host.name, ['Banner /etc/tsp-banner', 'MaxSessions 1'])
  await sshd.root('yes "do not enter" | head -n 2000 >/etc/tsp-banner')
})
afterEach(async () => {
  for (const connection of open.splice(0)) await connection.close()
})
afterAll(async () => {
  await sshd.root('rm -f /etc/tsp-banner')
  await sshd.stop()
  const root = await connectAs('root')
  await exited(root, cleanupScript)
  await root.close()
})

const asRoot = (overrides: Partial<Become> = {}): { become: Become } => ({
  become: { method: 'sudo', user: 'root', ...overrides },
})

describe.each(['fish', 'tcsh'])('the login shell %s, with a startup file that prints output', (shell) => {
  const user = `tsp-${shell}`

  it('runs scripts under /bin/sh without mixing in the startup output', async () => {
    const login = await connectAs(user)
    const value = `$(id) \`id\` !x %s 'q' "d" \\n\n~`
    expect(await exited(login, { body: 'printf %s "$v"; echo "$0" >&2', vars: { v: value } })).toMatchObject({
      stdout: value,
      stderr: '/bin/sh\n',
    })
  })

  it('uploads and reads back a file whose path has special characters', async () => {
    const login = await connectAs(user)
    const path = `/home/${user}/a 'b' $c !d\n`
    const content = Buffer.from(Array.from({ length: 70_000 }, (_, index) => index % 256))
    expect(await login.upload(content, path)).toMatchObject({ kind: 'exited', code: 0 })
    const { bytes } = await exited(login, { body: 'cat "$path"', vars: { path } })
    expect(bytes.equals(content)).toBe(true)
    expect(await login.upload(content, path)).not.toMatchObject({ code: 0 })
  })

  it('does not prevent su and doas from switching to its user', async () => {
    const login = await connectAs('root')
    const su = await exited(login, 'id -un', asRoot({ method: 'su', user }))
    expect(su.stdout).toBe(`${user}\n`)
    if (shell !== 'fish') return
    const debian = await connectAs('debian')
    expect((await exited(debian, 'id -un', asRoot({ method: 'doas', user }))).stdout).toBe(`${user}\n`)
  })
})

describe('doas', () => {
  const withDoas = (passwordText?: string, user = 'root'): { become: Become } =>
    asRoot({
      method: 'doas',
      user,
      ...(passwordText === undefined ? {} : { password: new Secret(passwordText) }),
    })

  it('reports a denied user or a missing password', async () => {
    const debian = await connectAs('debian')
    await expect(debian.run({ body: 'id -un' }, withDoas())).rejects.toMatchObject({ code: 'become' })
    const login = await connectAs('tsp-doas')
    await expect(login.run({ body: 'id -un' }, withDoas())).rejects.toMatchObject({
      code: 'become',
      message: 'doas requires a password to become root, and none is set',
    })
  })

  it('accepts a password without exposing it, and rejects a wrong one', async () => {
    const login = await connectAs('tsp-doas')
    const body = `id -un; all=$(cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null | tr "\\0" "\\n")
      case "$all" in *"$needle"*) echo seen ;; *sshd*) echo hidden ;; esac`
    const found = await exited(login, { body, vars: { needle: password } }, withDoas(password))
    expect(found.stdout).toBe('root\nhidden\n')
    const path = '/root/tsp-doas'
    expect(await login.upload(Buffer.from('x'), path, withDoas(password))).toMatchObject({ code: 0 })
    expect((await exited(login, `cat ${path}; rm ${path}`, withDoas(password))).stdout).toBe('x')
    const other = await connectAs('tsp-doas')
    await expect(other.run({ body: 'id -un' }, withDoas('wrong'))).rejects.toMatchObject({
      code: 'become',
      message: 'doas rejected the password to become root',
    })
  })
})

describe('an sshd with a long banner and MaxSessions 1', () => {
  it('supports scripts, become and uploads', async () => {
    const login = await connectAs('debian', sshd.port)
    expect((await exited(login, 'id -un')).stdout).toBe('debian\n')
    expect((await exited(login, 'id -un', asRoot())).stdout).toBe('root\n')
    expect(await login.upload(Buffer.alloc(200_000, 'x'), '/root/tsp-one', asRoot())).toMatchObject({
      code: 0,
    })
    expect((await exited(login, 'wc -c </root/tsp-one; rm /root/tsp-one', asRoot())).stdout).toBe('200000\n')
  })
})

describe('an sshd that allows only keyboard-interactive authentication', () => {
  it('accepts the password through PAM, and is sent a wrong password only once', async () => {
    const interactiveSshd = await startSshd(lab, host.name, [
      'AuthenticationMethods keyboard-interactive',
      'KbdInteractiveAuthentication yes',
      'PasswordAuthentication no',
    ])
    const sshArgs = [{ keyword: 'hostkeyalias', words: [host.address], place: 'test' }]
    const loginWith = (passwordText: string) =>
      createTransport().connect(
        targetOf(lab, host.name, {
          user: 'tsp-doas',
          port: interactiveSshd.port,
          sshArgs,
          password: new Secret(passwordText),
        }),
      )
    try {
      const login = await loginWith(password)
      open.push(login)
      expect((await exited(login, 'id -un')).stdout).toBe('tsp-doas\n')
      await expect(loginWith('wrong')).rejects.toMatchObject({
        code: 'auth',
        message: expect.stringMatching(/keyboard-interactive$/),
      })
      const log = await interactiveSshd.log()
      expect(log).toContain('Accepted keyboard-interactive/pam for tsp-doas')
      expect(log.split('authentication failure').length - 1).toBe(1)
    } finally {
      await interactiveSshd.stop()
    }
  })
})

describe('an sshd that requires a key and a password', () => {
  it('accepts both credentials, and is sent a wrong password only once', async () => {
    const twoMethodSshd = await startSshd(lab, host.name, [
      'AuthenticationMethods publickey,password',
      'PasswordAuthentication yes',
    ])
    const sshArgs = [{ keyword: 'hostkeyalias', words: [host.address], place: 'test' }]
    const loginWith = (passwordText: string) =>
      createTransport().connect(
        targetOf(lab, host.name, {
          user: 'tsp-doas',
          port: twoMethodSshd.port,
          sshArgs,
          password: new Secret(passwordText),
        }),
      )
    try {
      const login = await loginWith(password)
      open.push(login)
      expect((await exited(login, 'id -un')).stdout).toBe('tsp-doas\n')
      await expect(loginWith('wrong')).rejects.toMatchObject({
        code: 'auth',
        message: expect.stringMatching(/the server accepted key .*, but rejected password$/),
      })
      expect((await twoMethodSshd.log()).split('Failed password').length - 1).toBe(1)
    } finally {
      await twoMethodSshd.stop()
    }
  })
})
