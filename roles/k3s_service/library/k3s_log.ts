import { defineModule, z } from 'tsplay'
import { int, outputText, shellScript } from 'tsplay/kit'
import { isCrashing, isIndirect } from 'tsplay/roles/lib/k3s/service/failures.js'
import { logFunctions, logOf, logText, logValues, unit } from 'tsplay/roles/lib/k3s/service/log.js'

const args = z.strictObject({
  unit,
  since: int
    .optional()
    .describe(
      'Ignore messages before this time, in seconds since 1970. Without it, and with OpenRC, the last 1000 lines are read.',
    ),
})

type Args = z.output<typeof args>

const script = shellScript(
  'k3s-log',
  'probe',
  ['unit', 'mark', 'errors'],
  `${logFunctions}find_init\nlog_errors`,
)

export const k3sLog = defineModule({
  name: 'k3s_log',
  doc: {
    summary: 'Find errors in the log of k3s and explain them',
    description:
      'Returns `cause` (the problem and its solution, or null), `errors` (the last five errors), `last` (the last lines, if there are no errors), ' +
      '`text` (all of this as lines), `indirect` (whether any crash of a server would explain the cause) and `crashing` (whether k3s has ended twice with a permanent error, or with the same unknown one). Changes nothing.',
    examples: [
      '- name: Find out why k3s fails\n  k3s_log: { unit: k3s-agent }\n  register: log\n\n- debug: { msg: <%= log.text %> }',
    ],
  },
  args,
  async probe(host, { unit, since }: Args) {
    const mark = since === undefined ? '' : `@${since}`
    const completed = await host.query(script({ unit, mark, ...logValues }))
    return { ...logOf(completed), crashing: isCrashing(outputText(completed.stdout).split('\n')) }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: ({ unit }, log) => ({ ...log, indirect: isIndirect(log.cause), text: logText(unit, log) }),
})
