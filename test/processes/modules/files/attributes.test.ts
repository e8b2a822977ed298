import { execFileSync } from 'node:child_process'
import { chmodSync, chownSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { arch } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** Sets an extended attribute with Perl, which Debian always installs. Node.js has no API for it, and setfattr may be missing. */
const setAttribute = (path: string, name: string, value: Buffer) =>
  execFileSync('perl', [
    '-e',
    'my ($p, $n, $v) = @ARGV; $v = pack("H*", $v); syscall(188, $p, $n, $v, length($v), 0) == 0 or die "$!"',
    ...[path, name, value.toString('hex')],
  ])
const attributeOf = (path: string, name: string): string =>
  execFileSync(
    'perl',
    [
      '-e',
      'my ($p, $n) = @ARGV; my $v = "\\0" x 256; my $l = syscall(191, $p, $n, $v, 256); print unpack("H*", substr($v, 0, $l < 0 ? 0 : $l))',
      ...[path, name],
    ],
    { encoding: 'utf8' },
  )

/** Encodes an ACL in the kernel's format: version 2, then the tag, permissions and ID of each entry. */
function acl(...entries: (readonly [tag: number, permissions: number, id?: number])[]): Buffer {
  const bytes = Buffer.alloc(4 + 8 * entries.length)
  bytes.writeUInt32LE(2)
  for (const [at, [tag, permissions, id = 0xffffffff]] of entries.entries()) {
    bytes.writeUInt16LE(tag, 4 + 8 * at)
    bytes.writeUInt16LE(permissions, 6 + 8 * at)
    bytes.writeUInt32LE(id, 8 + 8 * at)
  }
  return bytes
}
const [owner, user, group, mask, other] = [1, 2, 4, 16, 32]

describe.skipIf(arch() !== 'x64')('an edited file', () => {
  it('keeps its ACL and its extended attributes', async () => {
    const dir = temporaryFolder()
    const path = join(dir, 'file')
    writeFileSync(path, 'a=1\n')
    // The group has no access, although the mode is 0640: with an ACL, the group bits show the mask.
    const rules = acl([owner, 6], [user, 4, 65534], [group, 0], [mask, 4], [other, 0])
    setAttribute(path, 'system.posix_acl_access', rules)
    setAttribute(path, 'user.origin', Buffer.from('here'))
    const { exitCode } = await play(`
- hosts: web
  gather_facts: false
  tasks: [{ lineinfile: { path: ${path}, line: b=2 } }]
`)
    expect(exitCode).toBe(0)
    expect(readFileSync(path, 'utf8')).toBe('a=1\nb=2\n')
    expect(attributeOf(path, 'system.posix_acl_access')).toBe(rules.toString('hex'))
    expect(Buffer.from(attributeOf(path, 'user.origin'), 'hex').toString()).toBe('here')
    expect(statSync(path).mode & 0o777).toBe(0o640)
  })

  it('does not inherit the default ACL of its directory', async () => {
    const dir = temporaryFolder({ file: 'a=1\n' })
    const path = join(dir, 'file')
    chmodSync(path, 0o640)
    setAttribute(
      dir,
      'system.posix_acl_default',
      acl([owner, 7], [user, 7, 65534], [group, 7], [mask, 7], [other, 7]),
    )
    await play(`
- hosts: web
  gather_facts: false
  tasks: [{ lineinfile: { path: ${path}, line: b=2 } }]
`)
    expect(readFileSync(path, 'utf8')).toBe('a=1\nb=2\n')
    expect(attributeOf(path, 'system.posix_acl_access')).toBe('')
    expect(statSync(path).mode & 0o777).toBe(0o640)
  })

  it('gets the requested mode, regardless of its previous ACL', async () => {
    const dir = temporaryFolder({ file: 'old' })
    const path = join(dir, 'file')
    chmodSync(path, 0o644)
    setAttribute(
      path,
      'system.posix_acl_access',
      acl([owner, 6], [user, 4, 65534], [group, 4], [mask, 4], [other, 4]),
    )
    await play(`
- hosts: web
  gather_facts: false
  tasks: [{ copy: { content: secret, dest: ${path}, mode: "0600" } }]
`)
    expect(statSync(path).mode & 0o777).toBe(0o600)
    expect(readFileSync(path, 'utf8')).toBe('secret')
  })
})

describe('a new file', () => {
  const modes = ['0600', '0640', '0644', '0664', '0666', '0400', '0444', '0755', '2755', '4711']
  const copyPlaybook = (dir: string, more = '') => `
- hosts: web
  gather_facts: false
  tasks:
    - copy: { content: text, dest: "${dir}/{{ item }}", mode: "{{ item }}"${more} }
      loop: [${modes.map((mode) => `"${mode}"`).join(', ')}]
      register: made
    - assert: { that: "made.results | map(attribute='mode') | map('int') | list == made.results | map(attribute='item') | map('int') | list" }
`
  const modesIn = (dir: string) =>
    modes.map((mode) => (statSync(join(dir, mode)).mode & 0o7777).toString(8).padStart(4, '0'))

  it('gets the requested mode', async () => {
    const dir = temporaryFolder()
    expect((await play(copyPlaybook(dir))).exitCode).toBe(0)
    expect(modesIn(dir)).toEqual(modes)
  })

  it.skipIf(arch() !== 'x64')('gets the requested mode despite a default ACL on the directory', async () => {
    const dir = temporaryFolder()
    const rules = acl([owner, 7], [user, 7, 65534], [group, 7], [mask, 7], [other, 0])
    setAttribute(dir, 'system.posix_acl_default', rules)
    expect((await play(copyPlaybook(dir))).exitCode).toBe(0)
    expect(modesIn(dir)).toEqual(modes)
  })

  it.skipIf(process.getuid!() !== 0)(
    'gets the requested group, or inherits the group of a setgid directory',
    async () => {
      const dir = temporaryFolder()
      for (const name of ['said', 'inherited']) {
        mkdirSync(join(dir, name))
        chownSync(join(dir, name), 0, 65534)
        chmodSync(join(dir, name), 0o2755)
      }
      expect((await play(copyPlaybook(join(dir, 'said'), ', owner: root, group: root'))).exitCode).toBe(0)
      expect((await play(copyPlaybook(join(dir, 'inherited')))).exitCode).toBe(0)
      for (const mode of modes) {
        expect(statSync(join(dir, 'said', mode)).gid).toBe(0)
        expect(statSync(join(dir, 'inherited', mode)).gid).toBe(65534)
      }
    },
  )
})
