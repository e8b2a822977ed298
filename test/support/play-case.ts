import { expect } from 'vitest'
import { type Case, type CaseFixture, expandPlaceholders, runModule } from './cases.js'
import { findModule } from './library.js'

/** Runs a case: check predicts the change, apply makes it, `verify` passes, and a second check and apply change nothing. */
export async function playCase(name: string, testCase: Case, bench: CaseFixture): Promise<void> {
  const module = findModule(name)!
  const args = expandPlaceholders(testCase.args, bench)
  const expected = expandPlaceholders(testCase.expect, bench)
  if (testCase.setup) await bench.sh(testCase.setup)
  if (expected.error !== undefined) return expectFailure(name, args, expected, testCase, bench)
  const untouched = await listing(testCase, bench)
  const checked = await runModule(module, args, bench, false)
  expect(await listing(testCase, bench)).toBe(untouched)
  expectChange(checked.change, expected)
  expect(bench.host.log.runs).toBe(expected.runs?.[0] ?? 1)
  const applied = await runModule(module, args, bench, true)
  expect(applied.change?.summary).toEqual(checked.change?.summary)
  expect(bench.host.log.runs).toBe(
    (expected.runs?.[0] ?? 1) + (expected.runs?.[1] ?? (applied.change ? 2 : 1)),
  )
  expect(bench.host.log.uploads).toBe(expected.uploads ?? 0)
  expect(applied.fields).toMatchObject(expected.result ?? {})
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

function expectChange(change: Awaited<ReturnType<typeof runModule>>['change'], expected: Case['expect']) {
  if (expected.change === 'none') expect(change).toBeUndefined()
  else if (expected.change) expect(change?.summary).toEqual(expected.change)
  if (expected.requires) expect(change?.requires ?? []).toEqual(expected.requires)
  if (expected.provides) expect(change?.provides ?? []).toEqual(expected.provides)
  if (expected.before !== undefined) expect(change?.differences?.[0]?.before).toBe(expected.before)
  if (expected.after !== undefined) expect(change?.differences?.[0]?.after).toBe(expected.after)
}

async function expectFailure(
  name: string,
  args: unknown,
  expected: Case['expect'],
  testCase: Case,
  bench: CaseFixture,
) {
  const module = findModule(name)!
  const error = await runModule(module, args, bench, true).then(
    () => undefined,
    (e: Error & { fields?: object }) => e,
  )
  expect(error?.message).toContain(expected.error)
  if (expected.result) expect(error?.fields).toMatchObject(expected.result)
  if (testCase.verify) await bench.sh(testCase.verify)
}

/** Captures the state that check mode must not modify. */
async function listing(testCase: Case, bench: CaseFixture): Promise<string> {
  const watched = testCase.watch === undefined ? '' : await bench.sh(testCase.watch)
  return `${await bench.listing()}\n${watched}`
}
