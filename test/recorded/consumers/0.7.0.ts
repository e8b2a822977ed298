// Compiles with the types of 0.7.0. Do not adapt it to a later version.
import {
  type Change,
  type Check,
  type CheckInput,
  type Control,
  type Controller,
  type Diagnostic,
  defineControl,
  type ExitCode,
  exitCodes,
  type Finding,
  type HostStats,
  InputError,
  type Module,
  ModuleFailure,
  pure,
  type Reporter,
  type RunOptions,
  type RunResult,
  run,
  type Setting,
  schema,
  z,
} from 'tsplay'

export const created: Change = {
  summary: [{ action: 'create', subject: '/etc/motd' }, 'mode 0644'],
  data: undefined,
}
export const subjects = ({ summary }: Change): string[] =>
  summary.map((phrase) => (typeof phrase === 'string' ? phrase : phrase.subject))

export const motd: Module<{ src: string }, boolean, undefined> = {
  name: 'motd',
  doc: { summary: 'Write the message of the day', examples: [] },
  args: z.strictObject({ src: schema.text }),
  prepare: async ({ src }, controller: Controller) => ({ src: controller.find('files', src) }),
  probe: async () => false,
  diff: (_args, exists) => (exists ? undefined : created),
  async apply(host) {
    host.waitsFor?.('the disk')
    throw new ModuleFailure({
      cause: 'full',
      place: { setting: 'size' },
      remedies: [{ text: 'Retry', repeat: true }],
    }).concluding('Nothing was changed')
  },
}

export const hostName = defineControl({
  name: 'host_name',
  doc: { summary: 'Return the host', examples: [] },
  args: z.strictObject({}),
  run: (_args, control: Control) => ({ fields: { host: control.host, isCheck: control.checkMode } }),
})

export const double: (value: number) => number = pure((value: number) => value * 2)

const finding = (at: Setting): Finding => ({ at, code: 'no-effect', severity: 'warning', message: at.name })
export const unread: Check = ({ settings, run }: CheckInput) =>
  settings.filter(({ name }) => !run.reads(name)).map(finding)

const changes = ({ changed, unknown }: HostStats): number => changed + unknown

export const reporter = (lines: (string | undefined)[]): Reporter => ({
  handle(event) {
    if (event.type === 'waiting') lines.push(event.subject)
    if (event.type === 'play_started') lines.push(event.play, ...event.hosts)
    if (event.type === 'run_finished')
      lines.push(Object.values(event.stats).map(changes).join(), event.summaries?.[0]?.rows?.[0]?.text)
    if (event.type !== 'host_finished') return
    lines.push(event.task.at, event.result.status, event.predicted?.topic)
    for (const item of event.result.items)
      lines.push(item.message, item.problems?.[0]?.cause, ...item.summary)
  },
})

export async function check(options: RunOptions): Promise<ExitCode | readonly Diagnostic[]> {
  try {
    const result: RunResult = await run({ ...options, check: true })
    return result.exitCode
  } catch (error) {
    return error instanceof InputError ? error.diagnostics : exitCodes.bug
  }
}
