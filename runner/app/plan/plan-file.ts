import { z } from 'zod'
import { usage } from '../../errors.js'
import { diskFiles } from '../../syntax/files.js'

const entries = z.array(z.object({ name: z.string(), digest: z.string() }))

export const planFormat = 1

const savedPlan = z.object({
  tsplay_plan: z.literal(planFormat),
  /** The plan as it was printed. */
  lines: z.array(z.string()),
  /** A digest of the key, or null if the hosts have none. */
  identity: z.string().nullable(),
  inputs: entries,
  changes: entries,
})

export type SavedPlan = z.output<typeof savedPlan>

function parse(text: string): { readonly tsplay_plan?: unknown } | null {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

/** @throws InputError */
export function readPlan(path: string): SavedPlan {
  const advice = 'tsplay plan --out FILE saves a plan'
  const file = diskFiles().read(path)
  if (!file) throw usage(`--plan: there is no file ${path}`, advice)
  const content = parse(file.text)
  if (Number(content?.tsplay_plan) > planFormat)
    throw usage(`--plan: ${path} is from a newer tsplay`, 'upgrade tsplay, or save the plan again')
  const { data } = savedPlan.safeParse(content)
  if (!data) throw usage(`--plan: ${path} is not a saved plan, or is damaged`, advice)
  return data
}

function entryDifferences(saved: SavedPlan['inputs'], current: SavedPlan['inputs']): string[] {
  const namesOnlyIn = (own: typeof saved, others: typeof saved): Set<string> => {
    const known = new Set(others.map(({ digest }) => digest))
    return new Set(own.filter(({ digest }) => !known.has(digest)).map(({ name }) => name))
  }
  const [gone, added] = [namesOnlyIn(saved, current), namesOnlyIn(current, saved)]
  return [...new Set([...gone, ...added])].map((name) => {
    if (!gone.has(name)) return `new: ${name}`
    return `${added.has(name) ? 'different' : 'gone'}: ${name}`
  })
}

/** Returns the reasons why a saved plan does not hold. */
export function differencesOf(saved: SavedPlan, current: SavedPlan): string[] {
  if (saved.identity !== current.identity)
    return [
      'the hosts have another identity: they are other hosts, or were installed, reset or given new keys since',
    ]
  return [
    ...entryDifferences(saved.inputs, current.inputs),
    ...entryDifferences(saved.changes, current.changes),
  ]
}
