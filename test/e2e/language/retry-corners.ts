type Keywords = Readonly<Record<string, unknown>>

/** Returns each way to take one choice from each list. */
const combinations = (...lists: readonly (readonly Keywords[])[]): Keywords[] =>
  lists.reduce<Keywords[]>(
    (chosen, list) => chosen.flatMap((before) => list.map((choice) => ({ ...before, ...choice }))),
    [{}],
  )

const repetitions = combinations(
  [{}, { until: false }, { until: true }],
  [{}, { retries: 0 }, { retries: 2 }],
  [{}, { loop: [1, 2] }],
)

const verdicts = combinations(
  [{ assert: { that: true } }, { fail: {} }],
  [{}, { failed_when: false }, { failed_when: true }],
  [{}, { changed_when: true }],
  [{}, { ignore_errors: true }],
)

const nameOf = (keywords: Keywords): string => JSON.stringify(keywords).replace(/["{}]/g, '') || 'once'

/** Runs a task with each verdict, and prints what each has registered. Tags without spaces stay Jinja for tsplay, too. */
function playOf(repetition: Keywords): string {
  const tasks = verdicts.map((verdict, at) => ({
    block: [{ name: nameOf(verdict), ...verdict, ...repetition, delay: 0, register: `r${at}` }],
    rescue: [{ meta: 'noop' }],
  }))
  const fields = ['failed', 'changed', 'attempts', 'failed_when_result']
  const told = verdicts.map((verdict, at) => {
    // `failed` is a listed difference then, with its own case in corners/loops.yaml.
    const runsOut = repetition.until === false && repetition.retries !== 0 && verdict.failed_when === false
    const describe = (result: string) =>
      fields
        .slice(runsOut ? 1 : 0)
        .map((field) => `{{${result}.${field}|default('-')}}`)
        .join('/')
    if (!repetition.loop) return describe(`r${at}`)
    return `${runsOut ? '' : `{{r${at}.failed|default(false)}} `}${describe(`r${at}.results[1]`)}`
  })
  const report = { name: 'registered', debug: { msg: told.join(', ') } }
  return JSON.stringify([{ hosts: 'web', gather_facts: false, tasks: [...tasks, report] }], null, 1)
}

/** All combinations of `until`, `retries`, `loop`, `failed_when`, `changed_when` and `ignore_errors`. */
export const retryCorners = repetitions.map((repetition) => ({
  group: 'retries',
  name: nameOf(repetition),
  play: playOf(repetition),
}))
