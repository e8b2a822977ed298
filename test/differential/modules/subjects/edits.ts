import type { Draw, Subject } from '../case.js'
import { attributes, fileState } from '../states.js'

const lines = ['port=22', 'port=80', '#port=22', '  port=22', 'name = a', '', '# note', 'end', 'port=22 ']
const anchors = ['^port', '^name', 'note', '^end$', 'nothing']
const [begin, end] = ['# BEGIN ANSIBLE MANAGED BLOCK', '# END ANSIBLE MANAGED BLOCK']
const blocks = [`${begin}\na\nb\n${end}`, `${begin}\nold\n${end}`, begin]
const iniLines = [
  '[main]',
  '[main]',
  '[other]',
  'port = 22',
  'port=80',
  '#port = 1',
  '; port=2',
  'port',
  'name = a',
  '',
]

/** Returns the starting state and the values that all modules for editing share. */
function edited({ dice, dir }: Draw, pool: readonly string[], values: Record<string, unknown[]>) {
  const text = dice.some(1, 6, () => `${dice.pick(pool)}\n`).join('')
  const path = dice.chance(0.05) ? `${dir}/new/f` : `${dir}/f`
  return {
    setup: fileState(dice, 'f', text, 1.5),
    values: { ...attributes, path: [path], validate: ['test -s %s', 'grep -q port %s'], ...values },
  }
}

const positions = { insertafter: [...anchors, 'EOF'], insertbefore: [...anchors, 'BOF'] }

export const editSubjects: Subject[] = [
  {
    module: 'lineinfile',
    weight: 10,
    odds: { path: 1, line: 0.95, regexp: 0.6, insertafter: 0.3, insertbefore: 0.3, state: 0.4, create: 0.3 },
    exclusive: [
      ['insertafter', 'insertbefore'],
      ['regexp', 'search_string'],
    ],
    omitted: 'dest name',
    results: 'found',
    choices: (draw) =>
      edited(draw, lines, {
        ...positions,
        line: ['port=22', 'port=22', 'port=443', 'name = Zürich', '', 'port=22\n', '\\1=1', 'a\nb'],
        regexp: ['^port=', '^#?\\s*(port)=', '^(name)\\s*=', '22$', 'nothing', '^$', ''],
        search_string: ['port=', '#', 'nothing'],
      }),
  },
  {
    module: 'blockinfile',
    weight: 6,
    odds: { path: 1, block: 0.95, insertafter: 0.3, insertbefore: 0.3, state: 0.3, create: 0.3 },
    exclusive: [['insertafter', 'insertbefore']],
    omitted: 'dest name',
    results: '',
    choices: (draw) =>
      edited(draw, [...lines, ...blocks], {
        insertafter: [...positions.insertafter, '(?m)^port=22\\n'],
        insertbefore: positions.insertbefore,
        block: ['a\nb\n', 'a\nb', 'a\n\n', '  Zürich\n', ''],
        marker: ['# {mark} ANSIBLE MANAGED BLOCK', '<!-- {mark} -->'],
        marker_begin: ['start'],
        marker_end: ['stop'],
      }),
  },
  {
    module: 'replace',
    weight: 4,
    odds: { path: 1, replace: 0.9, after: 0.25, before: 0.25 },
    omitted: 'dest name',
    results: '',
    choices: (draw) =>
      edited(draw, lines, {
        regexp: [
          '^(port)=\\d+$',
          '^#(.*)',
          '(22)',
          '^(\\s*)',
          '(\\s+)$',
          '(?i)(NAME).*\\n',
          '(nothing)',
          '()$',
        ],
        replace: ['\\1', '# \\1', '\\g<1>=1', '', 'ü\\n'],
        after: anchors,
        before: anchors,
      }),
  },
  {
    module: 'ini_file',
    weight: 6,
    odds: { path: 1, section: 0.85, option: 0.9, value: 0.9, values: 0.3, state: 0.4 },
    exclusive: [['value', 'values']],
    needs: { value: 'option', values: 'option' },
    omitted: 'dest name validate',
    results: '',
    choices: (draw) =>
      edited(draw, iniLines, {
        section: ['main', 'main', 'other', 'new'],
        option: ['port', 'port', 'name', 'new'],
        value: ['22', 80, 'a b', ''],
        values: [['22', '80'], ['1']],
      }),
  },
]
