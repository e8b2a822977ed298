import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** A recorded result of ansible-core, with a digest of its input. */
interface Entry<T> {
  readonly asked: string
  readonly answer: T
}
interface Recorded<T> {
  readonly 'ansible-core': string
  readonly answers: Readonly<Record<string, Entry<T>>>
}

/**
 * `npm run record` reruns all cases with ansible-core, or only new and changed ones with `--new`. Other test runs compare
 * against the recording and do not need Ansible.
 */
export const isRecording = process.env.TSPLAY_RECORD !== undefined

const recordsNewOnly = process.env.TSPLAY_RECORD_NEW !== undefined

/** The recorded results of ansible-core in test/recorded/ansible/NAME.json. */
export class Recording<T> {
  readonly #path: string
  readonly #recorded: Recorded<T>

  constructor(readonly name: string) {
    this.#path = join(import.meta.dirname, '../../recorded/ansible', `${name}.json`)
    this.#recorded =
      (!isRecording || recordsNewOnly) && existsSync(this.#path)
        ? JSON.parse(readFileSync(this.#path, 'utf8'))
        : { 'ansible-core': process.env.TSPLAY_RECORD ?? '', answers: {} }
  }

  /** Whether the case is new or its input has changed, so that it must be recorded. */
  isNew(caseName: string, input: unknown): boolean {
    return this.#recorded.answers[caseName]?.asked !== digest(input)
  }

  /** Returns the recorded result. @throws if the case is new or has changed since it was recorded */
  answer(caseName: string, input: unknown): T {
    const entry = this.#recorded.answers[caseName]
    if (entry?.asked === digest(input)) return entry.answer
    throw new Error(
      `test/recorded/ansible/${this.name}.json has no answer to ${JSON.stringify(caseName)} as it is asked now: run \`npm run record\``,
    )
  }

  /** Writes the results of all cases. A case without a new result keeps its recorded one. */
  write(results: Iterable<readonly [question: string, input: unknown, answer: T | undefined]>): void {
    const entries = [...results].map(([caseName, input, answer]) => [
      caseName,
      { asked: digest(input), answer: answer ?? this.answer(caseName, input) },
    ])
    Object.assign(this.#recorded, { answers: Object.fromEntries(entries) })
    writeFileSync(this.#path, `${JSON.stringify(this.#recorded, null, 1)}\n`)
  }
}

const digest = (input: unknown): string =>
  createHash('sha256').update(JSON.stringify(input)).digest('hex').slice(0, 12)
