import { defineControl, ModuleFailure, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { groupsArgument, sizesArgument } from 'tsplay/roles/lib/cluster/cluster-args.js'
import { absencesOf, closingLines, skipProblems } from 'tsplay/roles/lib/state/skip/absences.js'
import type { Spec } from 'tsplay/roles/lib/state/spec.js'
import type { State } from 'tsplay/roles/lib/state/state.js'

const names = z.array(text).default([])

export const kubeAbsences = defineControl({
  name: 'kube_absences',
  doc: {
    summary: 'Decide which agents a run skips, because they do not answer',
    description:
      'Returns `agents`, and the closing `lines` of the run. Fails if the run needs a skipped node. Changes nothing.',
    examples: [
      '- kube_absences: { spec: "<%= kube_spec %>", state: "<%= kube_state %>", groups: "<%= groups %>", silent: [agent-3], misses: its reboot }\n  register: kube_absences',
    ],
  },
  args: z.strictObject({
    spec: z.unknown().describe('`kube_spec`') as z.ZodType<Spec>,
    state: z.unknown().describe('`kube_state`') as z.ZodType<State>,
    groups: groupsArgument,
    sizes: sizesArgument,
    silent: names.describe('The hosts that give no answer.'),
    allowed: names.describe('Those of them that may be skipped.'),
    except: names.describe('Hosts and nodes that are never skipped.'),
    misses: text.nullable().default(null).describe('What a skipped node misses. Default: the inventory.'),
    lockout: text.nullable().default(null).describe('A change that would lock a skipped node out.'),
    approved: names.nullable().default(null).describe('The hosts that the approved plan skips.'),
  }),
  readOnly: true,
  run({ spec, state, groups, sizes, ...given }) {
    const request = {
      ...given,
      pools: sizes.map(([pool, size]) => ({ pool, size, hosts: groups[pool] ?? [] })),
    }
    const agents = absencesOf(spec, state, request)
    const problems = skipProblems(state, agents, request)
    if (problems.length > 0)
      throw new ModuleFailure(problems).coded('needs-host').concluding('Nothing was changed')
    const skipped = agents.filter((agent) => agent.skipped !== null)
    return {
      fields: {
        agents,
        lines:
          skipped.length > 0
            ? closingLines(
                skipped.map(({ name }) => name),
                given.misses,
              )
            : [],
      },
      warnings: skipped.map((agent) => agent.skipped!),
    }
  },
})
