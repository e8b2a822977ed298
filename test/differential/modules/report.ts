import type { Comparison } from './compare.js'

const show = (value: unknown): string => JSON.stringify(value)?.slice(0, 300) ?? 'nothing'

/** Describes a case and its unexplained differences. */
export function describe({ one, findings }: Comparison): string {
  const lines = findings.map(({ phase, kind, key, ansible, tsplay, expected, actual }) => {
    const reason = [expected, actual].find(({ status }) => kind === 'status' && status === 'failed')?.fields
      .msg
    return `  ${phase} ${key}: Ansible ${show(ansible)}, tsplay ${show(tsplay)}${reason ? `: ${show(reason)}` : ''}`
  })
  const task = `${one.seed} ${one.subject.module} ${JSON.stringify(one.args)} as ${one.user}, umask ${one.umask}`
  return [task, `  setup: ${one.setup.replaceAll('\n', '; ')}`, ...lines].join('\n')
}
