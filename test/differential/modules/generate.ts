import { type ArgumentDoc, argumentsOf } from '../../../runner/modules/kit/doc.js'
import { findModule } from '../../../runner/modules/registry.js'
import { type Data, Dice } from '../dice.js'
import { type Choices, casesRoot, type ModuleCase, type Subject } from './case.js'
import { surroundings } from './states.js'
import { accountSubjects } from './subjects/accounts.js'
import { commandSubjects } from './subjects/commands.js'
import { downloadSubjects } from './subjects/downloads.js'
import { editSubjects } from './subjects/edits.js'
import { fileSubjects } from './subjects/files.js'
import { systemSubjects } from './subjects/system.js'

export const subjects: readonly Subject[] = [
  ...fileSubjects,
  ...editSubjects,
  ...commandSubjects,
  ...downloadSubjects,
  ...accountSubjects,
  ...systemSubjects,
]

const subjectsOfFiles = [...fileSubjects, ...editSubjects, ...downloadSubjects].filter(
  ({ module }) => module !== 'git',
)

const schemas = new Map(subjects.map((one) => [one, argumentsOf(findModule(one.module)!)]))

/** The lab has no SELinux, and `unsafe_writes` matters only where a file cannot be renamed. */
const neverDrawn = 'seuser serole setype selevel unsafe_writes'

export function generate(seed: number, url: string): ModuleCase {
  const dice = new Dice(seed)
  const subject = dice.weighted(subjects.map((one) => [one.weight, () => one]))
  const { values, ...scripts } = subject.choices({ dice, dir: `${casesRoot}/${seed}`, id: `t${seed}`, url })
  const omitted = `${neverDrawn} ${subject.omitted}`.split(' ')
  const schema = schemas.get(subject)!.filter(({ name }) => !omitted.includes(name))
  const args: Data = {}
  for (const argument of schema) {
    const { name, required } = argument
    const choices = valuesOf(subject, argument, values)
    const odds = subject.odds[name] ?? (required ? 1 : Math.min(0.25, 2 / schema.length))
    if (dice.chance(odds) && choices.length > 0) args[name] = dice.pick(choices)
  }
  for (const group of subject.exclusive ?? []) {
    const given = group.filter((name) => name in args)
    const kept = dice.pick(given)
    for (const name of given) if (name !== kept) delete args[name]
  }
  for (const [name, other] of Object.entries(subject.needs ?? {})) if (!(other in args)) delete args[name]
  const umask = dice.chance(0.15) ? '027' : '022'
  if (!subjectsOfFiles.includes(subject)) return { seed, subject, args, ...scripts, umask, user: 'root' }
  const { user, commands } = surroundings(dice)
  const setup = [`(${scripts.setup}\n)`, ...commands].join('\n')
  return { seed, subject, args, ...scripts, setup, umask: user === 'root' ? umask : '022', user }
}

/** @throws Error if a module has an argument that its subject neither draws nor omits */
function valuesOf({ module }: Subject, { name, type }: ArgumentDoc, values: Choices['values']) {
  if (values[name]) return values[name]
  if (type === 'boolean') return [true, true, false]
  if (type.includes(' | ') && !/\b(text|integer|list|number|mapping)\b/.test(type)) return type.split(' | ')
  throw new Error(`the subject ${module} has no values for ${name} (${type})`)
}
