import { expect, it } from 'vitest'
import { mixTasks } from '../../../scripts/bench/lib/mix-tasks.js'
import { checkResults } from '../../../scripts/bench/pyinfra.js'

const results = (totals: string) => `--> Results:
    Operation                        Hosts   Success   Error   No Change
    systemd.service (service=ssh)    2       -         -       2
    Grand total                      ${totals}

--> Disconnecting from hosts...
`

it('accepts pyinfra results whose change count includes the commands', () => {
  expect(() => checkResults(results('100   90   -   10  '), mixTasks(), 2, 70)).not.toThrow()
  expect(() => checkResults(results('100   20   -   80  '), mixTasks(), 2, 0)).not.toThrow()
})

it.each(['100  21  -  79', '100  20  1  79', '50  10  -  40', ''])('rejects the totals "%s"', (totals) =>
  expect(() => checkResults(results(totals), mixTasks(), 2, 0)).toThrow('expected the totals 100 20 - 80'),
)
