import { expect } from 'vitest'
import type { Controller, ResultFields } from '../../../runner/modules/kit/module.js'
import { localController, runModule } from '../../support/cases.js'
import { findModule } from '../../support/library.js'
import type { LabModuleHost } from './hosts.js'

const emptyController = localController('/nowhere')

/** Runs a module on a lab host. @param apply false for check mode */
export const runOn = (
  host: LabModuleHost,
  name: string,
  args: unknown,
  apply: boolean,
  controller = emptyController,
) => runModule(findModule(name)!, args, { host, controller } as never, apply)

/** Runs check, apply, check, apply. Expects the predicted change, then no more changes. Returns the result of the first apply. */
export async function changeOn(
  host: LabModuleHost,
  name: string,
  args: unknown,
  controller?: Controller,
): ReturnType<typeof runOn> {
  const label = `${name} ${JSON.stringify(args)}`
  const predicted = await runOn(host, name, args, false, controller)
  expect(predicted.change, `${label} would change`).toBeDefined()
  const done = await runOn(host, name, args, true, controller)
  expect(done.change?.summary).toEqual(predicted.change?.summary)
  for (const apply of [false, true])
    expect(
      (await runOn(host, name, args, apply, controller)).change,
      `${label} a second time`,
    ).toBeUndefined()
  return done
}

/** Like `changeOn`, but returns only the result fields. */
export async function convergesOn(...params: Parameters<typeof changeOn>): Promise<ResultFields> {
  return (await changeOn(...params)).fields
}
