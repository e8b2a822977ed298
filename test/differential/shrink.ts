import type { Project } from './project.js'

type Path = readonly (string | number)[]

/** Keys that are never removed, because that would change the meaning of the rest of the project. */
const essentialKeys = new Set([
  'name',
  'hosts',
  'gather_facts',
  'msg',
  'changed_when',
  'file',
  'role',
  'files',
  'site.yml',
  'all',
  'children',
])

const entriesOf = (value: unknown): [string | number, unknown][] =>
  Array.isArray(value)
    ? [...value.entries()]
    : typeof value === 'object' && value
      ? Object.entries(value)
      : []

function omitPath(value: unknown, [key, ...rest]: Path): unknown {
  const kept = entriesOf(value).flatMap(([each, inner]) =>
    each !== key ? [[each, inner]] : rest.length > 0 ? [[each, omitPath(inner, rest)]] : [],
  )
  return Array.isArray(value) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept)
}

const valueAt = (value: unknown, path: Path): unknown =>
  path.reduce((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], value)

/** Removes files, tasks, keywords and options while the project still shows the difference. */
export async function shrink(
  project: Project,
  differs: (smaller: Project) => Promise<boolean>,
): Promise<Project> {
  let best = project
  const visit = async (path: Path): Promise<void> => {
    for (const [key] of entriesOf(valueAt(best, path)).reverse()) {
      const smaller = omitPath(best, [...path, key]) as Project
      if (!essentialKeys.has(String(key)) && (await differs(smaller))) best = smaller
      else await visit([...path, key])
    }
  }
  for (let before: Project | undefined; before !== best;) {
    before = best
    await visit([])
  }
  return best
}
