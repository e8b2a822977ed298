import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { parse } from 'yaml'

const roles = fileURLToPath(new URL('../../../roles/', import.meta.url))
const files = readdirSync(roles, { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.yaml'),
)

/** Maps each name found in the matching files to the roles that define it. */
function collect(folders: RegExp, namesOf: (text: string) => string[]): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>()
  for (const path of files.filter((each) => folders.test(each)))
    for (const name of namesOf(readFileSync(`${roles}${path}`, 'utf8')))
      found.set(name, (found.get(name) ?? new Set()).add(path.split('/')[0]!))
  return found
}

it('no role registers a result under the name of a variable of another role', () => {
  const variables = collect(/^[^/]+\/(defaults|vars)\//, (text) => Object.keys(parse(text) ?? {}))
  const registered = collect(/^[^/]+\/tasks\//, (text) =>
    [...text.matchAll(/^\s*register: (\w+)/gm)].map(([, name]) => name!),
  )
  const collisions = [...registered].flatMap(([name, registeringRoles]) =>
    [...(variables.get(name) ?? [])]
      .filter((role) => [...registeringRoles].some((other) => other !== role))
      .map((role) => `${name}: a variable of ${role}, registered by ${[...registeringRoles].join(', ')}`),
  )
  expect(registered.size).toBeGreaterThan(50)
  // Its default marks that no survey has run.
  expect(collisions.filter((text) => !text.startsWith('kube_cluster_info:'))).toEqual([])
})
