import { z } from 'tsplay'
import { HostError, outputText, text } from 'tsplay/kit'
import { readCgroupDriver } from '../../kubernetes/api/kubelet.js'
import { onFailure } from '../../kubernetes/api/list.js'
import { concurrent } from '../../kubernetes/api/module.js'
import { type Client, mustKubectl } from '../../kubernetes/client.js'
import { poll } from '../../kubernetes/readiness.js'

export const kubeletChecks = ['logs', 'exec', 'cgroups'] as const

const question = z.object({ check: z.enum(kubeletChecks), node: text, pod: text })

export const questionsArgument = z.array(question).default([]).describe('What to ask the kubelets.')

export type Question = z.output<typeof question>

export interface Answer extends Pick<Question, 'check' | 'node'> {
  readonly ok: boolean
  /** The last line of the answer, or of the error. */
  readonly text: string
}

async function ask(client: Client, namespace: string, { check, node, pod }: Question): Promise<string> {
  if (check === 'cgroups') return readCgroupDriver(client, node)
  const command = check === 'exec' ? ['--', 'cat', '/tmp/www/index.html'] : []
  const { stdout } = await mustKubectl(client, [check, `--namespace=${namespace}`, pod, ...command]).catch(
    (error) => {
      if (error instanceof HostError && error.kind === 'timedOut') return { stdout: Buffer.alloc(0) }
      throw error
    },
  )
  return outputText(stdout).split('\n').at(-1)!.trim()
}

const concurrency = 10

/** Asks the kubelet of each node through the API. A pod may log its line a moment after its start. */
export async function askKubelets(
  client: Client,
  namespace: string,
  questions: readonly Question[],
): Promise<Answer[]> {
  const reader = concurrent(client)
  const answerTo = async (asked: Question): Promise<Answer> => {
    const read = () => ask(reader, namespace, asked)
    const { ok, text } = await poll(reader.host, { wait_timeout: 2, wait_sleep: 2 }, read, Boolean).then(
      (answer) => ({ ok: answer !== '', text: answer }),
      onFailure((cause) => ({ ok: false, text: cause })),
    )
    return { check: asked.check, node: asked.node, ok, text: text.slice(0, 300) }
  }
  const answers: Answer[] = []
  for (let at = 0; at < questions.length; at += concurrency)
    answers.push(...(await Promise.all(questions.slice(at, at + concurrency).map(answerTo))))
  return answers
}
