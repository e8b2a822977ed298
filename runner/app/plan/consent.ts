import { Interrupted } from '../../errors.js'
import type { ProcessContext } from '../process-context.js'
import { askTerminal, createAsk } from '../prompt.js'

/**
 * Asks whether to execute the plan.
 * @param name what to type instead of yes
 * @returns undefined if the user agrees, or else the reason
 */
export async function refusal(
  context: ProcessContext,
  name: string | undefined,
): Promise<string | undefined> {
  const ask = createAsk(context, {}, context.ask ?? askTerminal)
  const question = name === undefined ? 'Make these changes? Type yes' : `Type the name ${name}`
  try {
    const answer = (await ask(`\n${question} to continue`, { private: false })).trim()
    const agrees = name === undefined ? answer.toLowerCase() === 'yes' : answer === name
    return agrees ? undefined : `the answer was not ${name ?? 'yes'}`
  } catch (error) {
    if (error instanceof Interrupted) return 'interrupted'
    return `${(error as Error).message}. To continue without the question, add ${name === undefined ? '--yes' : '--confirm NAME'}`
  }
}
