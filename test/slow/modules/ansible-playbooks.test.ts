import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Lab, openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'

const playbooks = resolve(import.meta.dirname, '../../support/ansible-playbooks/lab')
const host = 'agent-1'
let lab: Lab

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh(host)
  const install =
    'apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends cron'
  const { code, stderr } = await lab.exec(host, install, 'root')
  expect(code, stderr).toBe(0)
})
afterAll(() => lab.fresh(host))

/** Each playbook asserts its own results, and passes with ansible-playbook 2.19 on a fresh host. */
test.each(readdirSync(playbooks))('%s passes', (name) => {
  const args = [program, '--output', 'plain', '-i', lab.inventoryPath, '-l', host, join(playbooks, name)]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 280_000 })
  expect(status, stdout + stderr).toBe(0)
})
