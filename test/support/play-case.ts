import { expect } from 'vitest'
import { type Bench, type Case, expandPlaceholders, runModule } from './cases.js'
import { findModule } from './library.js'

/** Runs a case: check predicts the change, apply makes it, `verify` passes, and a second check and apply change nothing. */
export async function playCase(name: string, testCase: Case, bench: Bench): Promise<void> {
  const module = findModule(name)!
  const args = expandPlaceholders(testCase.args, bench)
  const want = expandPlaceholders(testCase.expect, bench)
  if (testCase.setup) await bench.sh(testCase.setup)
  if (want.error !== undefined) return expectFailure(name, args, want, testCase, bench)
  const untouched = await listing(testCase, bench)
  const checked = await runModule(module, args, bench, false)
  expect(await listing(testCase, bench)).toBe(untouched)
  expectChange(checked.change, want)
  expect(bench.host.log.runs).toBe(want.runs?.[0] ?? 1)
  const applied = await runModule(module, args, bench, true)
  expect(applied.change?.summary).toEqual(checked.change?.summary)
  expect(bench.host.log.runs).toBe((want.runs?.[0] ?? 1) + (want.runs?.[1] ?? (applied.change ? 2 : 1)))
  expect(bench.host.log.uploads).toBe(want.uploads ?? 0)
  expect(applied.fields).toMatchObject(want.result ?? {})
  if (testCase.verify) await bench.sh(testCase.verify)
  if (testCase.second_run === 'skip') return
  const afterApply = await listing(testCase, bench)
  for (const apply of [false, true]) {
    const again = await runModule(module, args, bench, apply)
    if (testCase.second_run === 'changed') return expect(again.change).toBeDefined()
    expect(again.change).toBeUndefined()
  }
  expect(await listing(testCase, bench)).toBe(afterApply)
}

function expectChange(change: Awaited<ReturnType<typeof runModule>>['change'], want: Case['expect']) {
  if (want.change === 'none') expect(change).toBeUndefined()
  else if (want.change) expect(change?.summary).toEqual(want.change)
  if (want.requires) expect(change?.requires ?? []).toEqual(want.requires)
  if (want.provides) expect(change?.provides ?? []).toEqual(want.provides)
  if (want.before !== undefined) expect(change?.differences?.[0]?.before).toBe(want.before)
  if (want.after !== undefined) expect(change?.differences?.[0]?.after).toBe(want.after)
}

async function expectFailure(
  name: string,
  args: unknown,
  want: Case['expect'],
  testCase: Case,
  bench: Bench,
) {
  const module = findModule(name)!
  const error = await runModule(module, args, bench, true).then(
    () => undefined,
    (e: Error & { fields?: object }) => e,
  )
  expect(error?.message).toContain(want.error)
  if (want.result) expect(error?.fields).toMatchObject(want.result)
  if (testCase.verify) await bench.sh(testCase.verify)
}

/** Captures the state that check mode must not modify. */
async function listing(testCase: Case, bench: Bench): Promise<string> {
  const watched = testCase.watch === undefined ? '' : await bench.sh(testCase.watch)
  return `${await bench.listing()}\n${watched}`
}
