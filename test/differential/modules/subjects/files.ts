import type { Subject } from '../case.js'
import { attributes, directoryState, fileState, modes } from '../states.js'

const described = 'dest owner group mode size state'
const validate = ['test -s %s', 'grep -q one %s']

export const fileSubjects: Subject[] = [
  {
    module: 'file',
    weight: 10,
    odds: { path: 1, state: 0.9, mode: 0.5, owner: 0.3, recurse: 0.2 },
    omitted: 'dest name src modification_time_format access_time_format',
    results: 'state owner group mode',
    choices: ({ dice, dir }) => ({
      setup: dice.chance(0.5) ? fileState(dice, 'f', 'one\n') : directoryState(dice, 'f'),
      inspect: 'find . -mtime +1000 -o -atime +1000 | sort',
      values: {
        ...attributes,
        path: [`${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/f/`, `${dir}/f/new/deep`],
        state: ['file', 'directory', 'directory', 'directory', 'touch', 'absent'],
        modification_time: ['preserve', 'now', '202001011200.00'],
        access_time: ['preserve', 'now'],
      },
    }),
  },
  {
    module: 'file',
    weight: 5,
    odds: { path: 1, state: 1, src: 1, force: 0.5, follow: 0.3 },
    omitted: 'dest name recurse modification_time modification_time_format access_time access_time_format',
    results: 'dest src',
    choices: ({ dice, dir }) => ({
      setup: `${dice.pick([fileState(dice, 'target', 'one\n', 1), 'mkdir target'])}
${dice.pick([':', ':', 'ln -s target f', `ln -s ${dir}/target f`, fileState(dice, 'f', 'two\n'), 'mkdir f'])}`,
      values: {
        ...attributes,
        path: [`${dir}/f`],
        state: ['link', 'link', 'link', 'hard'],
        src: [`${dir}/target`, `${dir}/target`, 'target'],
      },
    }),
  },
  {
    module: 'copy',
    weight: 8,
    odds: { src: 0.6, content: 1, mode: 0.5 },
    exclusive: [['src', 'content']],
    omitted: 'remote_src checksum_algorithm diff_mask',
    results: `${described} checksum`,
    choices: ({ dice, dir }) => ({
      setup: dice.chance(0.8)
        ? fileState(dice, 'f', dice.pick(['one\n', 'two\n']))
        : directoryState(dice, 'f'),
      values: {
        ...attributes,
        mode: [...modes, 'preserve'],
        src: ['one.txt', 'one.txt', 'run.sh', 'link.txt'],
        content: ['one\n', 'one', '', 'Zürich\r\n', { a: [1, 'é'], b: true }, ['one'], 7],
        dest: [
          `${dir}/f`,
          `${dir}/f`,
          `${dir}/f`,
          `${dir}/f`,
          `${dir}/f/`,
          `${dir}/new/deep/`,
          `${dir}/new/f`,
        ],
        directory_mode: ['0700', '0775'],
        validate,
        checksum: ['c7059bb19433cc3cabaa6236c83d56668a843dd2'],
      },
    }),
  },
  {
    module: 'copy',
    weight: 5,
    odds: { src: 1, remote_src: 1, mode: 0.4, directory_mode: 0.3 },
    omitted: 'content decrypt validate checksum checksum_algorithm diff_mask',
    results: '',
    choices({ dice, dir }) {
      const isRemote = dice.chance(0.5)
      const source = `mkdir -p tree/sub tree/empty; echo a > tree/a; echo b > tree/sub/b; chmod 750 tree/sub tree/a`
      return {
        setup: `${source}\n${directoryState(dice, 'f')}`,
        values: {
          ...attributes,
          mode: [...modes, 'preserve'],
          remote_src: [isRemote],
          src: (isRemote ? ['tree', 'tree/', 'tree/a'] : ['tree', 'tree/']).map((name) =>
            isRemote ? `${dir}/${name}` : name,
          ),
          dest: [`${dir}/f`, `${dir}/f/`],
          directory_mode: ['0700', '0775'],
        },
      }
    },
  },
  {
    module: 'template',
    weight: 5,
    odds: { mode: 0.5 },
    omitted:
      'checksum_algorithm diff_mask block_start_string block_end_string variable_start_string variable_end_string ' +
      'comment_start_string comment_end_string',
    results: `${described} checksum`,
    choices: ({ dice, dir }) => ({
      setup: fileState(dice, 'f', dice.pick(['one\n', 'two\n'])),
      values: {
        ...attributes,
        mode: [...modes, 'preserve'],
        src: ['one.j2', 'loop.j2', 'bare.j2'],
        dest: [`${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/`, `${dir}/new/`, `${dir}/new/f`],
        validate,
        output_encoding: ['utf-8', 'latin-1'],
        newline_sequence: ['\n', '\r\n', '\\r\\n'],
      },
    }),
  },
  {
    module: 'stat',
    weight: 3,
    odds: { follow: 0.4 },
    results:
      'exists isdir isreg islnk mode pw_name gr_name uid gid size nlink lnk_source lnk_target checksum executable ' +
      'readable writeable isgid isuid rusr wgrp xoth path',
    choices: ({ dice, dir }) => ({
      setup: dice.chance(0.7) ? fileState(dice, 'f', 'one\n') : directoryState(dice, 'f'),
      values: {
        path: [`${dir}/f`, `${dir}/f`, `${dir}/f`, `${dir}/f/`, `${dir}/f/a`],
        get_checksum: [true, false],
        get_attributes: [false],
        checksum_algorithm: ['md5', 'sha1', 'sha256', 'sha512'],
      },
    }),
  },
  {
    module: 'slurp',
    weight: 1,
    odds: { src: 1 },
    omitted: 'path',
    results: 'content encoding source',
    choices: ({ dice, dir }) => ({ setup: fileState(dice, 'f', 'one\n'), values: { src: [`${dir}/f`] } }),
  },
  {
    module: 'find',
    weight: 4,
    odds: { paths: 1, patterns: 0.5, recurse: 0.5, file_type: 0.4 },
    omitted: 'path encoding limit checksum_algorithm',
    results: 'matched files',
    choices: ({ dice, dir }) => ({
      setup: `${directoryState(dice, 'd', 1)}
${fileState(dice, 'x.conf', 'one\ntwo\n')}
mkdir .hidden; echo two > .hidden/h.conf; seq 1000 > old.log; touch -d '9 days ago' old.log`,
      values: {
        paths: [dir, dir, `${dir}/`, `${dir}/d`, [`${dir}/d`, `${dir}/.hidden`]],
        patterns: ['*.conf', '*.conf,*.log', ['a', 'b'], '.*', '[a-x]*', '^.*\\.log$', 'old'],
        excludes: ['a', ['sub', 'old.log'], 'x.*'],
        depth: [1, 2],
        contains: ['two', 'wo', '^t.o$', '\\d+', '.*ne'],
        mode: ['0644', '0700', 'u=rw,go=r', 'o=r'],
        age: ['1d', '-1d', '2w'],
        age_stamp: ['mtime', 'ctime'],
        size: ['1k', '-1k', '3'],
      },
    }),
  },
]
