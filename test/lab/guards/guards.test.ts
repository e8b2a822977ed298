import { afterAll, beforeAll, describe } from 'vitest'
import { afterThePlan } from './after-the-plan.js'
import { alone } from './alone.js'
import { brokenAgent } from './broken-agent.js'
import { freshHosts, succeed } from './cluster.js'
import { refusals } from './refusals.js'
import { taskFiles } from './task-files.js'
import { unfinished } from './unfinished.js'

// All cases share three servers and two agents. docs/contributing/guards.md lists the guards.
beforeAll(async () => {
  await freshHosts()
  await succeed('cluster')
})
afterAll(() => freshHosts())

describe('a public role runs alone', alone)
describe('before any change', refusals)
describe('a single task file', taskFiles)
describe('unfinished work', unfinished)
describe('after the plan', afterThePlan)
describe('with a broken agent', brokenAgent)
