import type { Data } from '../dice.js'
import { casesRoot, type ModuleCase } from './case.js'
import { subjects } from './generate.js'

const acl = 'setfacl -d -m u:daemon:rwx'
const tree = 'mkdir -p s/sub/deep; echo a > s/a; echo b > s/sub/b; echo c > s/sub/deep/c'
const treeWithAcls = `${tree}; setfacl -m u:bin:rwx s s/a s/sub/b s/sub/deep; ${acl} s/sub`
/** The time is fixed, so that both hosts get the same archive. */
const tar = 'tar -cf a.tar --mtime=2020-01-01'
const archive = `${tree}; ${tar} s`
const remote = { src: 'DIR/s/', dest: 'DIR/f', remote_src: true }
const unpack = { src: 'DIR/a.tar', dest: 'DIR/f', remote_src: true }
const text = { content: 'new', dest: 'DIR/f' }

const rows: [module: string, args: Data, setup: string, user?: string][] = [
  // Links in the copy of a directory.
  ['copy', { ...remote, owner: 'bin' }, `${tree}; mkdir f; echo old > f/a; chmod 600 f/a; ln f/a other`],
  ['copy', remote, `${tree}; mkdir f; echo old > other; ln -s ../other f/a`],
  // Modes that close a directory to its owner.
  ['copy', { ...remote, mode: '0640' }, `${tree}; mkdir f`, 'debian'],
  ['copy', { ...remote, mode: '0640' }, tree, 'debian'],
  ['copy', { ...remote, mode: '0750' }, `${tree}; cp -r s f; chmod 640 f`, 'debian'],
  ['copy', remote, `${tree}; chmod -R a-w s/sub`, 'debian'],
  // A setgid directory, whose group does not have the user.
  ['copy', remote, `${tree}; chgrp adm .; chmod g+s .`, 'debian'],
  [
    'copy',
    { ...remote, dest: 'DIR/f/', directory_mode: '0750', mode: 'o+x' },
    `${tree}; chgrp adm .; chmod g+s .`,
  ],
  // The ACLs of a source.
  ['copy', { ...remote, mode: '0750' }, treeWithAcls],
  ['copy', remote, `${treeWithAcls}; mkdir f; setfacl -d -m g:adm:rx f`],
  ['copy', { ...remote, src: 'DIR/s/a' }, treeWithAcls],
  // Default ACLs.
  ['copy', { ...text, backup: true }, `echo old > f; chmod 640 f; chown bin:adm f; ${acl} .`],
  ['lineinfile', { path: 'DIR/f', line: 'x', backup: true }, `echo old > f; setfacl -m u:bin:r f; ${acl} .`],
  ['copy', text, `echo old > other; ln -s other f; ${acl},o::- .`],
  ['template', { src: 'one.j2', dest: 'DIR/f', mode: 'u+x' }, `ln -s nowhere f; ${acl} .`],
  ['file', { path: 'DIR/f', state: 'touch' }, `${acl},o::- .`],
  ['unarchive', unpack, `${archive}; mkdir -p f/s/sub; ${acl} f/s/sub`],
  ['unarchive', { ...unpack, extra_opts: ['--strip-components=1'] }, `${archive}; mkdir -p f/sub; ${acl} f`],
  [
    'unarchive',
    { ...unpack, extra_opts: ['--no-same-owner'] },
    `${tree}; ${tar} s/a; install -d -m 2775 -g adm f/s`,
  ],
  ['unarchive', unpack, `${tree}; ${tar} s/sub/b; mkdir f; ${acl} f`],
  // useradd ignores these for a system account.
  ['user', { name: 't1a', system: true, password_expire_account_disable: 30 }, ':'],
  ['user', { name: 't1b', system: true, expires: 2_208_988_800 }, ':'],
]

/** Cases that the generator draws rarely or never. */
export const fixedCases = rows.map(([module, args, setup, user = 'root'], at): ModuleCase => {
  const seed = 1000 + at
  return {
    seed,
    subject: { ...subjects.find((one) => one.module === module)!, results: '' },
    args: JSON.parse(JSON.stringify(args).replaceAll('DIR', `${casesRoot}/${seed}`)),
    setup: user === 'root' ? setup : `${setup}; chown -hR ${user} .`,
    inspect: module === 'user' ? `grep '^${args.name}:' /etc/shadow | cut -d: -f4-` : '',
    umask: '022',
    user,
  }
})
