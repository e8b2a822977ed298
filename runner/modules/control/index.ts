import { addHostModule } from './add-host.js'
import { assertModule } from './assert.js'
import type { ControlModule } from './control.js'
import { debugModule } from './debug.js'
import { failModule } from './fail.js'
import { groupByModule } from './group-by.js'
import { includeVarsModule } from './include-vars.js'
import { pauseModule } from './pause.js'
import { setFactModule } from './set-fact.js'
import { setStatsModule } from './set-stats.js'
import { setSummaryModule } from './set-summary.js'
import { validateArgumentSpecModule } from './validate-argument-spec.js'

/** The modules that run on the controller, by name. Register new ones here. */
export const controlModules: Readonly<Record<string, ControlModule>> = {
  add_host: addHostModule,
  assert: assertModule,
  debug: debugModule,
  fail: failModule,
  group_by: groupByModule,
  include_vars: includeVarsModule,
  pause: pauseModule,
  set_fact: setFactModule,
  set_stats: setStatsModule,
  set_summary: setSummaryModule,
  validate_argument_spec: validateArgumentSpecModule,
}

export const findControl = (name: string): ControlModule | undefined =>
  Object.hasOwn(controlModules, name) ? controlModules[name] : undefined
