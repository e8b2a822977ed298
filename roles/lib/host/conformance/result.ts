/**
 * Evaluates a test run. The exit code is not enough: Ginkgo also exits with 0 if the focus matches no test.
 * @param output the output of wait.sh: the exit code or `timeout`, then Ginkgo's summary
 */
export function judge(output: string): { passed: boolean; text: string } {
  const [code] = output.split(/\r?\n/)
  const last = (pattern: RegExp) => [...output.matchAll(pattern)].at(-1)?.[1]
  const ran = last(/Ran (\d+) of \d+ Specs/g)
  const counts = `${last(/(\d+) Passed/g) ?? 0} of ${ran} tests passed`
  const failed = (text: string) => ({ passed: false, text })
  if (code === 'timeout')
    return failed('the test did not end in time: raise conformance_timeout, or narrow the focus')
  if (ran === undefined) return failed(`the image ended with ${code} and without a summary of tests`)
  if (code !== '0') return failed(ran === '0' ? 'the test failed during its setup' : `only ${counts}`)
  return ran === '0' ? failed('no test ran: check focus and skip') : { passed: true, text: counts }
}
