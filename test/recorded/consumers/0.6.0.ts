// Compiles with the types of 0.6.0. Do not adapt it to a later version.
import {
  type ApplyHost,
  type Change,
  type CliOptions,
  defineModule,
  ModuleFailure,
  type ProbeHost,
  type ProcessContext,
  type RunEvent,
  run,
  type Surroundings,
  z,
} from 'tsplay'

export const phrases = (change: Change): string[] => change.summary.map((phrase) => phrase.trim())
export const first = (change: Change<number>): string | undefined => change.summary[0]
export const predictions = (event: RunEvent): number | undefined =>
  event.type === 'host_finished' ? event.predicted?.length : 0
export const loud = (context: Surroundings): ProcessContext => ({
  ...context,
  rewriteHints: (text) => text.toUpperCase(),
})
export const start = (options: CliOptions, context: ProcessContext): Promise<number> =>
  run({ ...options, check: true }, context)

export const greeting = defineModule({
  name: 'greeting',
  doc: { summary: 'Write a greeting', examples: [] },
  args: z.strictObject({ path: z.string() }),
  probe: async (_host: ProbeHost, { path }) => path.length,
  diff: ({ path }, length) => ({ summary: [`write ${path}`], data: length }),
  async apply(host: ApplyHost, { path }, change) {
    if (change.data === 0) throw new ModuleFailure('no path', { rc: 1 }, 'set one')
    await host.upload(Buffer.from('hello'), path)
    return { done: change.summary.map((phrase) => phrase.trim()) }
  },
})
