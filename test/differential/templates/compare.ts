import { execFileSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { seal } from '../../../runner/expression/data.js'
import { fromYaml } from '../../../runner/expression/helpers/data.js'
import { controller } from '../../../runner/expression/jinja/controller.js'
import { listLookups } from '../../../runner/expression/jinja/lookups/lists.js'
import { JinjaSyntaxError } from '../../../runner/expression/jinja/parse/delimiters.js'
import type { Context } from '../../../runner/expression/jinja/run/frame.js'
import { readTemplate } from '../../../runner/expression/jinja/run/template.js'
import { toText } from '../../../runner/expression/jinja/values/text.js'
import { type Mapping, UndefinedError, ValueError } from '../../../runner/expression/jinja/values/values.js'
import { Dice } from '../dice.js'
import type { TemplateCase } from './case.js'
import { dateCase } from './dates.js'
import { inheritanceCase } from './inheritance.js'
import { mappingCase } from './mappings.js'
import { patternCase } from './patterns.js'

interface Rendering {
  readonly text?: string
  readonly error?: string
}

export interface Comparison extends TemplateCase {
  readonly seed: number
  readonly ansible: Rendering
  readonly tsplay: Rendering
}

const python = resolve(import.meta.dirname, '../../../.lab-ansible/bin/python')
const generators = [patternCase, patternCase, mappingCase, inheritanceCase, dateCase]

/** Renders the cases of consecutive seeds with tsplay, and with one process of ansible-core. */
export function compareTemplates(count: number, first: number): Comparison[] {
  const seeds = Array.from({ length: count }, (_, index) => first + index)
  const cases = seeds.map((seed) => generators[seed % generators.length]!(new Dice(seed)))
  const printed = execFileSync(python, [join(import.meta.dirname, 'judge.py')], {
    input: JSON.stringify(cases),
    env: { LC_ALL: 'C.UTF-8', PYTHONWARNINGS: 'ignore', TZ: process.env.TZ },
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
  })
  const answers: Rendering[] = JSON.parse(printed)
  return cases.map((one, at) => ({ seed: seeds[at]!, ...one, ansible: answers[at]!, tsplay: render(one) }))
}

/** Whether the texts differ, or only one program fails. */
export const differs = ({ ansible, tsplay }: Comparison): boolean => ansible.text !== tsplay.text

function render({ text, files, variables }: TemplateCase): Rendering {
  const values = seal(fromYaml(variables)) as Mapping
  const context: Context = {
    variable: (name) => (Object.hasOwn(values, name) ? { value: values[name] } : undefined),
    lookup: (name) => ({
      run: (terms, options) => listLookups[name]!.run(terms, options, undefined as never),
    }),
    readTemplate: (name) => files[name],
    parseYaml: fromYaml,
    controller,
  }
  try {
    return { text: toText(readTemplate(text).render(context)) }
  } catch (error) {
    if (![ValueError, UndefinedError, JinjaSyntaxError].some((type) => error instanceof type)) throw error
    return { error: (error as Error).message }
  }
}
