import { z } from 'zod'
import { ansibleFacts } from '../../expression/jinja/facts.js'
import { matchesGlob } from '../../glob.js'
import { defineModule } from '../kit/module.js'
import { path, seconds, textList } from '../kit/schema.js'
import { factGroups, groupsOf, isSubset } from './groups.js'
import { readFacts } from './parse.js'
import type { RoleFacts } from './role-facts.js'
import { factsScript } from './script.js'

const argsFor = (groups: readonly string[]) =>
  z.strictObject({
    gather_subset: textList
      .refine(
        (words) => words.every((word) => isSubset(word, groups)),
        `must be of all, ${groups.join(', ')}, or one with ! before it`,
      )
      .default(['all'])
      .describe(
        `Groups of facts: ${groups.join(', ')}; the more detailed names of Ansible select the whole group. \`!\` before a name excludes ` +
          'the group. `min` is always included, unless `!min` is set.',
      ),
    fact_path: path
      .default('/etc/ansible/facts.d')
      .describe('Directory on the host with custom facts (`*.fact`). /etc/tsplay/facts.d is read as well.'),
    filter: textList
      .default([])
      .describe(
        'Return only facts whose top-level names match these glob patterns, such as `os` or `net*`. A name of Ansible, such as `ansible_mem*`, keeps all groups that were gathered.',
      ),
    gather_timeout: seconds.default(30).describe('Time limit in seconds.'),
  })

type Args = z.output<ReturnType<typeof argsFor>>

/** Applies `filter`. A pattern that matches only Ansible names keeps all facts, as an Ansible fact may derive from several. */
function filterFacts(facts: object, globs: readonly string[]) {
  const matches = (name: string, patterns = globs): boolean =>
    patterns.some((glob) => matchesGlob(glob, name))
  const ansibleGlobs = globs.filter((glob) => !Object.keys(facts).some((name) => matchesGlob(glob, name)))
  const ansibleEntries = Object.entries(ansibleFacts(facts))
    .filter(([name]) => matches(name, ansibleGlobs) || matches(`ansible_${name}`, ansibleGlobs))
    .map(([name, value]) => [`ansible_${name}`, value])
  if (ansibleEntries.length > 0) return { facts, ansible_facts: Object.fromEntries(ansibleEntries) }
  return { facts: Object.fromEntries(Object.entries(facts).filter(([name]) => matches(name))) }
}

/** Creates the `setup` module, extended with the fact groups that the run's roles define. */
export function createSetup(roleGroups: ReadonlyMap<string, RoleFacts>) {
  const availableGroups = [...factGroups, ...roleGroups.keys()]
  const script = factsScript(roleGroups)
  return defineModule({
    name: 'setup',
    doc: {
      summary: 'Gather facts about a host',
      description:
        'Plays run this module automatically, unless `gather_facts: false` is set. Facts are available as `facts`. ' +
        'Custom facts are under `facts.local`, by file name: JSON or INI files, or programs that print JSON.',
      examples: [
        '- name: Gather the facts again\n  setup:',
        '- name: Gather the cheapest facts\n  setup: { gather_subset: min }',
      ],
    },
    args: argsFor(availableGroups),
    async probe(host, args: Args) {
      const groups = groupsOf(args.gather_subset, availableGroups)
      const values = {
        groups: groups.join(' '),
        fact_path: args.fact_path,
        time_limit: `${Math.ceil(args.gather_timeout)}`,
      }
      const startMs = Date.now()
      const { stdout } = await host.query(script(values, { timeoutMs: args.gather_timeout * 1000 }))
      return readFacts(stdout.toString('utf8'), { startMs, endMs: Date.now() }, groups, roleGroups)
    },
    neverChanges: true,
    diff: () => undefined,
    apply: async () => ({}),
    result: ({ gather_subset, filter }, facts) => {
      const wanted = groupsOf(gather_subset, availableGroups)
      if (filter.length === 0) return { facts, gather_subset: wanted }
      return filterFacts(facts, filter)
    },
  })
}

export const setup = createSetup(new Map())
