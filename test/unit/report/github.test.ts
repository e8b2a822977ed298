import { expect, it } from 'vitest'
import { createGithubReporter } from '../../../runner/report/github.js'
import { createPlainReporter } from '../../../runner/report/plain.js'
import { eventsOf, result } from './support.js'

it('annotates failed tasks, and prevents host output from injecting workflow commands', () => {
  const log: string[] = []
  const summaries: string[] = []
  const write = (text: string) => void log.push(text)
  const reporter = createGithubReporter(createPlainReporter({ colour: false, verbosity: 0, write }), {
    write,
    summarize: (text) => void summaries.push(text),
    token: 'secret-word',
  })
  const message = '100% full\n::add-mask::x'
  const failed = ['a', 'b'].map((host) => result(host, { status: 'failed', summary: [], message }))
  const ignored = { ...result('c', { status: 'failed', message: 'expected' }), ignored: true }
  for (const event of eventsOf([...failed, ignored])) reporter.handle(event)
  const lines = log.join('').split('\n')
  const [off, on] = [lines.indexOf('::stop-commands::secret-word'), lines.indexOf('::secret-word::')]
  expect(off).toBe(0)
  const commands = lines.flatMap((line, at) => (/^\s*::/.test(line) ? [at] : []))
  expect(commands.filter((at) => at > off && at < on).length).toBeGreaterThan(0)
  expect(lines.slice(on + 1)).toEqual([
    '::error file=play.yaml,line=1,col=1,title=web %3A write a file::100%25 full ⏎ ::add-mask::x (a b)',
    '',
  ])
  expect(summaries.join('')).toContain('| web &#58; write a file | a b | 100% full ⏎ &#58;&#58;add-mask')
})
