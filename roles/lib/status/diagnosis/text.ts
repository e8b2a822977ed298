import { commandLine, hostList } from 'tsplay/kit'
import type { Diagnosis, Step } from './types.js'

/** A line of the status. A terminal wraps it, unless it is verbatim. */
export interface Line {
  readonly text: string
  readonly indent: number
  readonly isVerbatim: boolean
}

export const prose = (text: string, indent = 0): Line => ({ text, indent, isVerbatim: false })
export const verbatim = (text: string, indent = 0): Line => ({ text, indent, isVerbatim: true })
export const plainLine = ({ text, indent }: Line): string => ' '.repeat(indent) + text

const [maxDiagnoses, maxEvidence] = [10, 5]

export const stepLines = (steps: readonly Step[]): Line[] =>
  steps.flatMap(({ text, command, run, hosts }, at) => [
    prose(`${at + 1}. ${text}${hosts.length > 0 ? ` (as root on ${hostList(hosts)})` : ''}`, 4),
    ...(command === null ? [] : [verbatim(run ? commandLine(run) : command, 7)]),
  ])

/** Returns the lines of the diagnoses. The JSON has those that are only counted here. */
export const diagnosisLines = (diagnoses: readonly Diagnosis[]): Line[] => [
  ...diagnoses
    .slice(0, maxDiagnoses)
    .flatMap(({ summary, evidence, steps, otherwise }) => [
      prose(`cause: ${summary}`),
      ...evidence.slice(0, maxEvidence).map((line) => prose(line, 2)),
      ...(evidence.length > maxEvidence ? [prose(`and ${evidence.length - maxEvidence} more`, 2)] : []),
      prose('next:', 2),
      ...stepLines(steps),
      ...(otherwise.length > 0 ? [prose('only if that fails:', 2), ...stepLines(otherwise)] : []),
    ]),
  ...(diagnoses.length > maxDiagnoses ? [prose(`and ${diagnoses.length - maxDiagnoses} more causes`)] : []),
]
