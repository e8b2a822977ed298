import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { run, runOrThrow, waitFor } from '../../lab/run.js'
import { configFolder } from '../../lab/transport/files.js'
import { firstHostOfKind } from '../../lab/transport/hosts.js'
import { startSshd, type TestSshd } from '../../lab/transport/own-sshd.js'

const lab = openLab(ourLabDir())
const name = firstHostOfKind(lab, 'agent')
const { address } = lab.hosts.find((host) => host.name === name)!
const folder = configFolder(lab)
const sockets = join(folder.home, 'tsplay')
const privateKey = readFileSync(`${lab.dir}/id_ed25519`, 'utf8')
const keyFile = folder.write('key', privateKey)
let sshd: TestSshd

beforeAll(async () => {
  vi.stubEnv('XDG_RUNTIME_DIR', folder.home)
  sshd = await startSshd(lab, name, ['RekeyLimit 1M'])
})
afterAll(async () => {
  vi.unstubAllEnvs()
  await sshd.stop()
  // The keeper process exits once its connections are closed.
  expect(await waitFor(async () => readdirSync(sockets).length === 0, 20_000, 100)).toBe(true)
  folder.remove()
})

/** Returns the Node.js arguments for a run against the test sshd. The key and known_hosts paths are relative. */
function commandLine(tasks: string, options: readonly string[] = []) {
  const args = `ansible_ssh_common_args: "-F none -o UserKnownHostsFile=./known_hosts -o HostKeyAlias=${address}"`
  const connectionVars = `ansible_host: ${address}, ansible_port: ${sshd.port}, ansible_user: debian`
  const inventory = folder.write('hosts.yaml', `all: { hosts: { box: { ${connectionVars}, ${args} } } }\n`)
  const playbook = folder.write('play.yaml', `- hosts: all\n  gather_facts: false\n  tasks:\n${tasks}`)
  return [
    program,
    '-i',
    inventory,
    playbook,
    '--private-key',
    './key',
    '-vv',
    '--keep-connections',
    '60',
    ...options,
  ]
}

const cwd = folder.home
const ping = '    - ping:\n'

/** Runs the tasks, asserts success and returns stdout. */
async function play(tasks: string, options: readonly string[] = []) {
  const result = await run(process.execPath, commandLine(tasks, options), { cwd, timeoutMs: 200_000 })
  expect(result.code, result.stdout + result.stderr).toBe(0)
  return result.stdout
}

const keeperPid = async () =>
  Number(
    /pid=(\d+)/.exec(await runOrThrow('ss', ['-Hxlp', 'src', join(sockets, readdirSync(sockets)[0]!)]))![1],
  )

/** Runs a playbook and returns the client port of its SSH connection, which identifies the connection. */
const runAndGetClientPort = async (...options: string[]) =>
  /came from (\d+)/.exec(
    await play(
      `    - setup:\n    - debug: { msg: "came from {{ ansible_env.SSH_CONNECTION.split(' ')[1] }}" }\n`,
      options,
    ),
  )?.[1]

describe('a run shortly after the previous one', () => {
  it('reuses the connection, through a socket that only the user can open', async () => {
    const first = await runAndGetClientPort()
    expect(first).toBeDefined()
    expect(await runAndGetClientPort()).toBe(first)
    expect(await runAndGetClientPort()).toBe(first)
    const [socket] = readdirSync(sockets)
    expect([statSync(sockets).mode & 0o777, statSync(join(sockets, socket!)).mode & 0o77]).toEqual([0o700, 0])
  })

  it('reuses the connection after a run that made changes with become', async () => {
    const first = await runAndGetClientPort()
    await play('    - { copy: { content: kept, dest: /tmp/kept-as-root }, become: true }\n')
    expect(await runAndGetClientPort()).toBe(first)
  })

  it('opens a new connection while another run is using the kept one', async () => {
    const first = await runAndGetClientPort()
    const slow = play(
      '    - { shell: "touch /tmp/kept-begun; while [ -e /tmp/kept-begun ]; do sleep 0.1; done; set -- $SSH_CONNECTION; echo came from $2" }\n',
    )
    await sshd.root('until [ -e /tmp/kept-begun ]; do sleep 0.1; done')
    const other = await runAndGetClientPort()
    await sshd.root('rm /tmp/kept-begun')
    expect(await slow).toContain(`came from ${first}`)
    expect(other).not.toBe(first)
  })

  it('transfers large files across rekeying', async () => {
    const copy = (file: string) =>
      `    - { copy: { src: ${process.execPath}, dest: /tmp/kept-${file} } }\n` +
      `    - { shell: "head -c 3000000 /tmp/kept-${file} | base64 | tail -c 20; set -- $SSH_CONNECTION; echo came from $2" }\n` +
      `    - { file: { path: /tmp/kept-${file}, state: absent } }\n`
    const clientPortOf = (text: string) => /came from \d+/.exec(text)?.[0]
    const first = clientPortOf(await play(copy('one')))
    expect(clientPortOf(await play(copy('two')))).toBe(first)
  })

  it('sees groups that the user was added to in the previous run', async () => {
    const groups = '    - { command: id -Gn, changed_when: false }\n'
    await play(groups)
    const become = 'become: true'
    await sshd.root('gpasswd -d debian kept || true; groupdel kept || true')
    const added = await play(
      `    - { group: { name: kept }, ${become} }\n    - { user: { name: debian, groups: kept, append: true }, ${become} }\n`,
    )
    expect(added).toContain('changed=2')
    expect(await play(groups)).toMatch(/\bkept\b/)
  })

  it('replaces a kept connection that no longer responds', async () => {
    const first = await runAndGetClientPort()
    await sshd.root("pkill -STOP -f '[s]shd: debian'")
    const second = await runAndGetClientPort()
    await sshd.root("pkill -KILL -f '[s]shd: debian'")
    expect(second).not.toBe(first)
    // This time the host closed the kept connection instead of hanging. It must be replaced too.
    expect(await runAndGetClientPort()).not.toBe(second)
  })
})

describe('a new login', () => {
  it('is made with --keep-connections 0, which also stops the keeper', async () => {
    const first = await runAndGetClientPort()
    expect(await runAndGetClientPort('--keep-connections', '0')).not.toBe(first)
    await expect.poll(() => readdirSync(sockets)).toEqual([])
  })

  it('is made after reset_connection as the first task', async () => {
    const first = await runAndGetClientPort()
    await play('    - meta: reset_connection\n')
    expect(await runAndGetClientPort()).not.toBe(first)
  })

  it('is required after a host key is revoked, after the key file is deleted, and in another project', async () => {
    const exitCode = async (dir = cwd) => (await run(process.execPath, commandLine(ping), { cwd: dir })).code
    const known = readFileSync(folder.knownHosts, 'utf8')
    await play(ping)
    folder.write('known_hosts', known.replace(/^(?=.)/gm, '@revoked '))
    expect(await exitCode()).toBe(4)
    folder.write('known_hosts', known)
    await play(ping)
    rmSync(keyFile)
    expect(await exitCode()).toBe(4)
    folder.write('key', privateKey)
    await play(ping)
    folder.write('other/key', privateKey)
    folder.write('other/known_hosts', '')
    expect(await exitCode(join(cwd, 'other'))).toBe(4)
  })

  it('is made after the keeper is killed', async () => {
    const first = await runAndGetClientPort()
    process.kill(await keeperPid(), 'SIGKILL')
    const second = await runAndGetClientPort()
    expect(second).not.toBe(first)
    expect(await runAndGetClientPort()).toBe(second)
  })
})

describe('the keeper', () => {
  it('inherits no locks, pipes or environment variables from the command that started it', async () => {
    await play(ping, ['--keep-connections', '0'])
    const script =
      'x=$( (flock -n 200 && TOKEN=secret "$@" > >(cat) 2>&1) 200>lock 50>&1) && flock -n lock true'
    await runOrThrow('bash', ['-c', script, 'bash', process.execPath, ...commandLine(ping)], { cwd })
    expect(readFileSync(`/proc/${await keeperPid()}/environ`, 'utf8')).not.toContain('secret')
  })

  it('prompts for a passphrase on the terminal of the run', async () => {
    await runOrThrow('ssh-keygen', ['-p', '-a', '1', '-N', 'open sesame', '-f', keyFile])
    const child = spawn('script', ['-qec', [process.execPath, ...commandLine(ping)].join(' '), '/dev/null'], {
      cwd,
    })
    let output = ''
    child.stdout.on('data', (chunk) => (output += chunk))
    try {
      await expect.poll(() => output).toMatch(/passphrase/i)
      child.stdin.write('open sesame\r')
      expect((await once(child, 'exit'))[0], output).toBe(0)
      await play(ping)
    } finally {
      child.kill()
      folder.write('key', privateKey)
    }
  })

  it('lets each run read its own stdin', async () => {
    const tasks = `${ping}    - debug: { msg: "got {{ lookup('file', '/dev/stdin') }}" }\n`
    for (const text of ['one', 'two'])
      expect(
        await runOrThrow('sh', ['-c', `echo ${text} | "$@"`, 'sh', process.execPath, ...commandLine(tasks)], {
          cwd,
        }),
      ).toContain(`got ${text}`)
  })

  it('releases the lock of a run that was stopped and killed', async () => {
    const tasks = '    - shell: touch /tmp/kept-locked\n    - pause: { seconds: 100 }\n'
    const child = spawn(process.execPath, commandLine(tasks), { cwd, stdio: 'ignore' })
    await sshd.root('until rm /tmp/kept-locked; do sleep 0.1; done')
    child.kill('SIGSTOP')
    child.kill('SIGKILL')
    await once(child, 'exit')
    await play('    - command: "true"\n', ['--lock-wait', '10'])
  })

  it('relays large output and task timeouts', async () => {
    await play(`    - { shell: "printf %01000000d 1; printf %01000000d 1 >&2", register: both }
    - { command: sleep 100, timeout: 1, register: slow, ignore_errors: true }
    - assert: { that: [both.stdout.length === 1000000, both.stdout === both.stderr, slow.msg.includes('timed out')] }\n${ping}`)
  })

  it('keeps a connection through a jump host, and exits after the idle timeout', async () => {
    const config = folder.write(
      'config',
      `Host jump\nHostName ${address}\nUser debian\nIdentityFile ./key\nUserKnownHostsFile ./known_hosts\n`,
    )
    const args = `-F ${config} -J jump -o UserKnownHostsFile=./known_hosts -o HostKeyAlias=${address}`
    const options = ['-e', JSON.stringify({ ansible_ssh_common_args: args })]
    const first = await runAndGetClientPort(...options)
    expect(await runAndGetClientPort(...options, '--keep-connections', '1')).toBe(first)
    await expect.poll(() => readdirSync(sockets)).toEqual([])
  })
})
