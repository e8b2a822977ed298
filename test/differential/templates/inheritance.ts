import type { Dice } from '../dice.js'
import type { TemplateCase } from './case.js'

/** Generates up to three templates that extend each other. */
export function inheritanceCase(dice: Dice): TemplateCase {
  const space = () => dice.pick(['', '', '\n', '\n', '\n  '])
  const tag = (text: string) => `{% ${text} %}${space()}`

  /** @param free the block names that this template has not used. Inner blocks come later in it, so no block contains itself */
  const body = (name: string, free: string[], depth: number, inBlock: boolean): string =>
    // A `set` comes first, which avoids a documented difference.
    (dice.chance(0.3) ? tag(`set ${dice.pick(['x', 'y'])} = '${name}${depth}'`) : '') +
    dice
      .some(1, depth === 0 ? 4 : 2, () =>
        dice.weighted([
          [3, () => `${name}${depth}${space()}`],
          [2, () => `[{{ ${dice.pick(['x', 'y', 'item'])} | default('none') }}]`],
          [free.length > 0 ? 5 : 0, () => block(name, free, depth)],
          [inBlock && name !== 'base' ? 2 : 0, () => dice.pick(['{{ super() }}', '<{{ super() | upper }}>'])],
          [depth === 0 ? 0.3 : 0, () => '{{ self.a() }}'],
          [
            depth < 2 ? 1 : 0,
            () => tag('for item in [1, 2]') + body(name, free, depth + 1, inBlock) + tag('endfor'),
          ],
          [
            depth < 2 ? 1 : 0,
            () =>
              tag(`if ${dice.pick(['yes', 'no'])}_`) + body(name, free, depth + 1, inBlock) + tag('endif'),
          ],
          [0.5, () => tag("include 'part.j2'")],
        ]),
      )
      .join('')
  const block = (name: string, free: string[], depth: number): string => {
    const own = free.splice(0, dice.pick([1, 1, 2])).at(-1)!
    const content = `${name}.${own}${space()}${body(name, free, depth + 1, true)}`
    return (
      tag(`block ${own}${dice.pick(['', '', ' scoped'])}`) +
      content +
      tag(dice.pick(['endblock', `endblock ${own}`]))
    )
  }
  const template = (name: string, parent?: string): string => {
    const extension = dice.pick([
      tag(`extends '${parent}.j2'`),
      `before ${tag(`extends '${parent}' ~ suffix`)}`,
      tag(`if ${dice.pick(['yes', 'no'])}_`) + tag(`extends '${parent}.j2'`) + tag('endif'),
    ])
    return `${parent ? extension : 'top '}${body(name, ['a', 'b', 'c', 'd'], 0, false)}${dice.pick(['', '\n'])}`
  }

  const header = dice.pick(['', '', '', '#jinja2: lstrip_blocks: True\n', '#jinja2: trim_blocks: False\n'])
  return {
    text: header + template('child', dice.pick(['base', 'middle'])),
    files: {
      'base.j2': template('base'),
      'middle.j2': template('middle', 'base'),
      'part.j2': "({% block a %}\npart {{ item | default('') }}\n  {% endblock %})\n",
    },
    variables: '{ x: given, yes_: true, no_: false, suffix: .j2 }',
  }
}
