import { InputError, Unanswered } from '../errors.js'
import { EvaluationError } from '../expression/compiled.js'
import { passwordHash } from '../expression/jinja/library/password-hash.js'
import { ValueError } from '../expression/jinja/values/values.js'
import { dialectOf } from '../playbook/dialect.js'
import type { Play, Prompt } from '../playbook/plays.js'
import type { Run } from './context.js'
import { playScope } from './play/play.js'
import { firstFalse } from './task/keywords.js'

export type Answers = Map<Prompt, unknown>

/** Returns the answers as variables of a play. For a name that the play has not asked for, the first answer counts. */
export function answersFor(play: Play, answers: Answers): ReadonlyMap<string, unknown> {
  const own = [...answers].filter(([prompt]) => play.prompts.includes(prompt))
  return new Map([...[...answers].reverse(), ...own].map(([{ name }, value]) => [name, value]))
}

/**
 * Prompts for a play's `vars_prompt` variables. Only a play in Jinja asks again for a name that has an answer. Without a
 * terminal, a deferred prompt is treated like the others, so that it fails before any host is contacted.
 */
export async function askAll(run: Run, play: Play, answers: Answers, deferred = false): Promise<void> {
  for (const prompt of play.prompts.filter((each) => (each.deferred && run.canAsk) === deferred)) {
    if (prompt.private && answers.has(prompt)) run.redactor.add([answers.get(prompt)])
    const scope = playScope(run, play)
    const isReused = !dialectOf(play.span).promptsInEachPlay && answersFor(play, answers).has(prompt.name)
    const known = run.options.extraVars.has(prompt.name) || answers.has(prompt) || isReused
    if (known || withInputErrors(() => firstFalse(prompt.when, scope, 'when'))) continue
    const fallback = prompt.default?.evaluate(scope)
    const answer = await askFor(run, prompt, String(prompt.prompt.evaluate(scope)), fallback)
    const value = hashAnswer(prompt, answer)
    answers.set(prompt, value)
    if (prompt.private) run.redactor.add([answer, value])
  }
}

/** @throws InputError if the salt is invalid for the hash algorithm */
function hashAnswer({ hashing, span }: Prompt, answer: unknown): unknown {
  try {
    return hashing ? passwordHash(String(answer), hashing.kind, hashing) : answer
  } catch (error) {
    if (error instanceof ValueError) throw new InputError([{ code: 'option', message: error.message, span }])
    throw error
  }
}

/** @throws InputError if there is no terminal and no default */
async function askFor(run: Run, prompt: Prompt, text: string, fallback: unknown): Promise<unknown> {
  try {
    const answer = await askAndConfirm(run, prompt, text)
    return answer === '' && fallback !== undefined ? fallback : answer
  } catch (error) {
    if (error instanceof InputError) throw error
    if (fallback !== undefined) return fallback
    const reason = error instanceof Error ? error.message : 'there is no terminal to ask on'
    throw new Unanswered([
      {
        code: 'option',
        message: `'${prompt.name}' needs an answer, but ${reason}: ${text}`,
        span: prompt.span,
        // Omit the hint if the prompt text already mentions `-e`.
        hint: text.includes('-e ') ? undefined : `set it on the command line: -e ${prompt.name}=…`,
      },
    ])
  }
}

/** Prompts for a value. With `confirm`, it asks twice and allows five attempts for the answers to match. */
async function askAndConfirm(run: Run, prompt: Prompt, text: string): Promise<string> {
  const options = { private: prompt.private }
  for (let left = 5; left > 0; left--) {
    const answer = await run.ask(text, options)
    if (!prompt.confirm || answer === (await run.ask(`confirm ${text}`, options))) return answer
    run.emit({ type: 'message', level: 'warning', text: `the two answers for '${prompt.name}' differ` })
  }
  const message = `the two answers for '${prompt.name}' differed five times`
  throw new InputError([{ code: 'option', message, span: prompt.span }])
}

/** Runs `work` and rethrows an `EvaluationError` as an `InputError`. Use it before any host is contacted. */
export function withInputErrors<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error
    throw new InputError([{ code: 'expression', message: error.message, span: error.span, hint: error.hint }])
  }
}
