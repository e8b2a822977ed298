import { type Diagnosis, listOf, type Step } from './types.js'

const [maxDiagnoses, maxEvidence] = [10, 5]

const stepLines = (steps: readonly Step[]): string[] =>
  steps.flatMap(({ text, command, hosts }, at) => [
    `    ${at + 1}. ${text}${hosts.length > 0 ? ` (as root on ${listOf(hosts)})` : ''}`,
    ...(command === null ? [] : [`       ${command}`]),
  ])

/** Returns the lines of the diagnoses. The JSON has those that are only counted here. */
export const diagnosisLines = (diagnoses: readonly Diagnosis[]): string[] => [
  ...diagnoses
    .slice(0, maxDiagnoses)
    .flatMap(({ summary, evidence, steps, otherwise }) => [
      `cause: ${summary}`,
      ...evidence.slice(0, maxEvidence).map((line) => `  ${line}`),
      ...(evidence.length > maxEvidence ? [`  and ${evidence.length - maxEvidence} more`] : []),
      '  next:',
      ...stepLines(steps),
      ...(otherwise.length > 0 ? ['  only if that fails:', ...stepLines(otherwise)] : []),
    ]),
  ...(diagnoses.length > maxDiagnoses ? [`and ${diagnoses.length - maxDiagnoses} more causes`] : []),
]
