import type { Dice } from '../dice.js'
import type { TemplateCase } from './case.js'

/** Generates a use of mappings whose keys look like numbers. A number is either always quoted in a case, or never. */
export function mappingCase(dice: Dice): TemplateCase {
  const quoting = dice.pick([0, 0, 1, 0.5])
  const numbers = ['443', '80', '22', '9', '0'].map((digits) =>
    dice.chance(quoting) ? `"${digits}"` : digits,
  )
  const keys = [...numbers, ...(quoting > 0 ? ['"web"', '"Db"'] : [])]
  const key = () => dice.pick(keys)
  const literal = () =>
    `{${[...new Set(dice.some(1, 4, key))].map((each) => `${each}: ${dice.pick([1, 2, '"x"'])}`).join(', ')}}`
  const mapping = (depth: number): string =>
    depth === 0
      ? dice.pick(['one', 'two', 'outer.inner', literal()])
      : dice.pick([
          (inner: string) => `(${inner} | combine(${mapping(0)}))`,
          (inner: string) => `({'a': ${inner} } | combine({'a': ${mapping(0)} }, recursive=true)).a`,
          (inner: string) => `(${inner} | dict2items | reverse | list | items2dict)`,
          (inner: string) => `dict(${inner}.items())`,
          (inner: string) => `dict(${inner}, extra=1)`,
          (inner: string) => `${inner}.copy()`,
          (inner: string) => (quoting === 1 ? `(${inner} | to_json | from_json)` : inner),
          (inner: string) => `(${inner} | to_yaml(sort_keys=false) | from_yaml)`,
        ])(mapping(depth - 1))
  const value = mapping(dice.pick([0, 1, 1, 2]))
  const text = dice.pick([
    ...['string', 'list', 'first', 'join(",")', 'dict2items', 'to_json', 'urlencode'].map(
      (filter) => `{{ ${value} | ${filter} }}`,
    ),
    // Python cannot sort numbers and text together.
    ...(quoting === 0.5 || value.includes('extra')
      ? []
      : ['sort', 'dictsort | to_json', 'to_nice_json', 'to_yaml', 'to_nice_yaml', 'max']
    ).map((filter) => `{{ ${value} | ${filter} }}`),
    `{% for key, each in ${value}.items() %}{{ key | type_debug }} {{ key }}={{ each }} {% endfor %}`,
    `{{ ${value}.values() | list }}`,
    `{{ query('dict', ${value}) }}`,
    `{{ 80 in ${value} }} {{ '80' in ${value} }} {{ ${value}.get(22, 'none') }} {{ ${value} == one }}`,
    `{% set own = ${literal()} %}{% set _ = own.update(${value}) %}{% set _ = own.pop(${key()}, 0) %}{% set _ = own.setdefault(${key()}, 3) %}{{ own }}`,
  ])
  return {
    text: `= ${text}`,
    files: {},
    variables: `one: ${literal()}\ntwo: ${literal()}\nouter:\n  inner: ${literal()}\n`,
  }
}
