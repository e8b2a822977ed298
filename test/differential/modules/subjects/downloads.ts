import type { Subject } from '../case.js'
import { attributes, directoryState, fileState } from '../states.js'
import { checksumOf } from '../web.js'

const tls = 'validate_certs ca_path client_cert client_key unredirected_headers'
const login = { url_username: ['me'], url_password: ['word'], http_agent: ['twin'], timeout: [30] }

const repository = `export GIT_AUTHOR_DATE=2020-01-01T00:00Z GIT_COMMITTER_DATE=2020-01-01T00:00Z
commit() { echo "$1" > origin/a; git -C origin add a; git -C origin -c user.name=a -c user.email=a@b commit -qm "$1"; }
git init -q --template= -b main origin; commit 1; git -C origin tag v1; git -C origin branch stable; commit 2`
const clone = 'git clone -q --template= "file://$PWD/origin" f'

export const downloadSubjects: Subject[] = [
  {
    module: 'get_url',
    weight: 5,
    odds: { checksum: 0.35, force: 0.3, mode: 0.4, url_password: 1 },
    needs: { url_password: 'url_username' },
    omitted: `${tls} via validate tmp_dest`,
    results: 'dest owner group mode size state',
    packages: ['curl'],
    choices: ({ dice, dir, url }) => ({
      setup: dice.chance(0.7)
        ? `${fileState(dice, 'f', dice.pick(['one\n', 'two\n']), 6)}${dice.pick(['', '\ntouch -c -d 2001-01-01 f'])}`
        : `mkdir f\n${fileState(dice, 'f/one', dice.pick(['one\n', 'two\n']), 10)}`,
      values: {
        ...attributes,
        ...login,
        url: ['one', 'one', 'one', 'one?a=b', 'moved', 'named', 'a%20b', 'private', 'none'].map(
          (name) => `${url}/${name}`,
        ),
        dest: [`${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/`, `${dir}/new/f`],
        checksum: [
          checksumOf('sha256'),
          checksumOf('md5'),
          `sha256:${url}/sums`,
          `sha1:${'0'.repeat(40)}`,
          '',
        ],
        headers: [{ 'X-Twin': 'a' }],
      },
    }),
  },
  {
    module: 'uri',
    weight: 4,
    odds: { method: 0.5, body: 0.3, body_format: 0.8, return_content: 0.5, dest: 0.15, url_password: 1 },
    needs: { url_password: 'url_username', body_format: 'body' },
    omitted: `${tls} src remote_src user password`,
    results: 'status content json redirected url content_type',
    packages: ['curl'],
    choices: ({ dice, dir, url }) => ({
      setup: fileState(dice, 'f', 'two\n', 10),
      values: {
        ...attributes,
        ...login,
        url: ['one', 'echo', 'echo', 'echo', 'moved', 'private', 'none'].map((name) => `${url}/${name}`),
        method: ['GET', 'POST', 'PUT', 'DELETE', 'HEAD'],
        headers: [{ 'X-Twin': 'a' }, { 'Content-Type': 'text/plain' }],
        body: ['a=b', '{"a": 1}', { a: 'b c', d: ['é', 2] }],
        body_format: ['json', 'json', 'raw', 'form-urlencoded'],
        status_code: [[200, 404], 302, '200,401'],
        creates: [`${dir}/f`],
        removes: [`${dir}/f`],
        dest: [`${dir}/f`, dir],
        force: [true, false],
        follow_redirects: ['all', 'none', 'safe'],
      },
    }),
  },
  {
    module: 'unarchive',
    weight: 4,
    odds: { remote_src: 1, mode: 0.25, owner: 0.25 },
    exclusive: [['include', 'exclude']],
    omitted: 'copy validate_certs decrypt io_buffer_size',
    results: 'files',
    choices({ dice, dir }) {
      const name = dice.pick(['a.tar', 'a.tar.gz'])
      return {
        setup: `mkdir -p s/sub; echo a > s/a; echo b > s/sub/b; chmod 750 s/a; ln -s a s/l
${dice.pick([':', 'chown -R debian s'])}
tar -C s --sort=name --mtime=2020-01-01 -caf ${name} ${dice.pick(['a l sub', 'a sub/b', '.'])}; rm -r s
${directoryState(dice, 'f', 0.5)}`,
        values: {
          ...attributes,
          src: [`${dir}/${name}`],
          remote_src: [true],
          dest: [`${dir}/f`, `${dir}/f/`],
          creates: [`${dir}/f/a`, `${dir}/none`],
          include: [['a'], ['sub/b']],
          exclude: [['a'], ['sub'], ['*/b']],
          extra_opts: [['--strip-components=1'], ['--no-same-owner']],
        },
      }
    },
  },
  {
    module: 'git',
    weight: 3,
    odds: { version: 0.6, force: 0.3 },
    omitted: 'key_file ssh_opts accept_hostkey accept_newhostkey verify_commit reference refspec bare',
    results: 'before after',
    packages: ['git'],
    choices: ({ dice, dir }) => ({
      setup: `${repository}
${dice.pick([':', 'mkdir f', clone, clone, `${clone} -b stable`, `${clone} -b v1 2>/dev/null`, `${clone}; echo x > f/a`])}
${dice.pick([':', 'commit 3'])}`,
      inspect: '[ ! -d f/.git ] || { git -C f rev-parse HEAD --abbrev-ref HEAD; git -C f remote; }',
      values: {
        repo: [`file://${dir}/origin`],
        dest: [`${dir}/f`],
        version: ['main', 'stable', 'v1', 'HEAD', 'none'],
        remote: ['origin'],
        depth: [1],
        umask: ['077'],
      },
    }),
  },
]
