import type { Subject } from '../case.js'
import { fileState, variantOf, write } from '../states.js'

const keys = ['A', 'B', 'C'].map((end) => `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${end.repeat(43)}`)
const [a, b, c] = keys
const keyLines = [`${a} me@here`, `${a}`, `no-pty ${a} me@here`, `${b} other`, '# note', '']
const hashes = ['$6$salt$first', '$6$salt$second']

/** Returns an ID that only this case uses. IDs that the host chooses depend on earlier cases, so only their range counts. */
const ownId = (id: string): number => 100_000 + (Number(id.slice(1)) % 100_000)
const idRange = 'function range(n) { return n < 1000 ? "system" : n < 100000 ? "regular" : n }'

export const accountSubjects: Subject[] = [
  {
    module: 'user',
    weight: 7,
    odds: { groups: 0.35, append: 0.25, state: 0.25, password: 0.3, shell: 0.3, home: 0.3 },
    omitted:
      'uid_min uid_max local generate_ssh_key ssh_key_file ssh_key_type ssh_key_bits ssh_key_comment ssh_key_passphrase',
    results: 'name state home shell comment groups append move_home create_home system remove force',
    choices({ dice, dir, id }) {
      const options = [
        '-m',
        '-m -G adm,users -s /bin/bash',
        '-M -r',
        `-m -p '${hashes[0]}' -c Old -e 2040-01-01`,
      ]
      const user = `useradd -l -d ${dir}/home ${dice.pick(options)} ${id}`
      return {
        setup: `mkdir skel; echo a > skel/a\n${dice.pick([':', ':', `groupadd ${id}`, 'mkdir other', user, user, user, `${user}; usermod -L ${id}`])}`,
        inspect: `awk -F: '${idRange} $1 == "${id}" { print range($3), $5, $6, $7 }' /etc/passwd
grep '^${id}:' /etc/shadow | cut -d: -f2,4-; id -Gn ${id}; grep -c '^${id}:' /etc/group
[ ! -e /home/${id} ] || stat -c '%n %a %U %G' /home/${id} /home/${id}/.[a-z]*`,
        values: {
          name: [id],
          uid: [ownId(id)],
          group: ['users', 'adm', '100'],
          groups: ['adm', 'adm,users', ['mail', 'adm'], '', [], 'none'],
          shell: ['/bin/bash', '/usr/sbin/nologin'],
          home: [`${dir}/home`, `${dir}/other`, `${dir}/new/deep`],
          comment: ['Old', 'Jörg B', ''],
          password: [...hashes, '!', '*', ''],
          skeleton: [`${dir}/skel`],
          umask: ['077'],
          expires: [-1, 2_208_988_800, 2_300_000_000.5],
          password_expire_max: [90, 99_999],
          password_expire_min: [0, 7],
          password_expire_warn: [14],
          password_expire_account_disable: [30],
        },
      }
    },
  },
  {
    module: 'group',
    weight: 2,
    odds: { state: 0.4, gid: 0.4 },
    needs: { non_unique: 'gid' },
    omitted: 'local gid_min gid_max',
    results: 'name state system',
    choices: ({ dice, id }) => ({
      setup: dice.pick([':', `groupadd ${id}`, `groupadd -g ${ownId(id)} ${id}`, `useradd -l -M ${id}`]),
      inspect: `awk -F: '${idRange} $1 == "${id}" { print range($3), $4 }' /etc/group`,
      values: { name: [id], gid: [ownId(id), `${ownId(id)}`] },
    }),
  },
  {
    module: 'authorized_key',
    weight: 4,
    odds: { state: 0.4 },
    omitted: 'validate_certs',
    results: '',
    choices({ dice, dir, id }) {
      const text = dice.some(1, 4, () => `${dice.pick(keyLines)}\n`).join('')
      // No hard link: Ansible gives the old file to the user before it replaces it.
      const file = `mkdir home/.ssh; ${fileState(dice, 'home/.ssh/authorized_keys', text).replace(/; ln home.*/, '')}`
      return {
        setup: `mkdir home; useradd -l -M -d ${dir}/home ${id}; chown ${id}: home\n${dice.pick([':', file, file, file])}`,
        values: {
          user: [id],
          key: [
            a,
            `${a} me@here`,
            `${a} new\n`,
            `${c} c\n# note\n${a} me@here`,
            `from="10.0.0.1",no-pty ${a}`,
          ],
          key_options: ['no-pty', 'command="echo a, b",no-pty'],
          comment: ['given'],
          path: [`${dir}/home/.ssh/authorized_keys`, `${dir}/keys/${id}`],
        },
      }
    },
  },
  {
    module: 'cron',
    weight: 4,
    odds: { job: 0.95, user: 1, minute: 0.4, state: 0.3, cron_file: 0.4, env: 0.15 },
    exclusive: [['special_time', 'minute']],
    omitted: 'backup',
    results: 'jobs envs',
    packages: ['cron'],
    choices({ dice, id }) {
      const entries = [
        '#Ansible: one\n5 * * * * true',
        '#Ansible: two\n@daily true',
        'one="true"',
        'A=b',
        '1 1 * * * :',
        '',
      ]
      const text = dice.some(1, 3, () => `${dice.pick(entries)}\n`).join('')
      const table = `/var/spool/cron/crontabs/${id}`
      return {
        setup: `useradd -l -M ${id}
${dice.pick([':', `${write('tab', text)}; crontab -u ${id} tab`])}
${dice.pick([':', write(`/etc/cron.d/${id}`, variantOf(dice, text))])}`,
        inspect: `[ ! -e ${table} ] || { stat -c '%a %U' ${table}; tail -n +4 ${table}; }
[ ! -e /etc/cron.d/${id} ] || { stat -c '%a %U' /etc/cron.d/${id}; cat /etc/cron.d/${id}; }`,
        values: {
          name: ['one', 'one', 'new'],
          job: ['true', 'true', 'echo "a" > /dev/null 2>&1', 'true\n'],
          minute: ['5', 0, '*/10'],
          hour: ['2', '1-3'],
          day: ['1'],
          month: ['*', 6],
          weekday: ['0'],
          user: [id],
          cron_file: [id, `/etc/cron.d/${id}`],
        },
      }
    },
  },
]
