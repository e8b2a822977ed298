import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { setCgroupWeight } from '../../lab/cgroups.js'
import { temporaryFolder } from '../../support/playbook.js'

it.each([
  ['cpu.shares', 3, '3072'],
  ['cpu.shares', 0, '1024'],
  ['cpu.shares', 300, '262144'],
  ['cpu.weight', 3, '300'],
])('the weight of the cgroup grows with the number of hosts: %s for %i', (file, hosts, weight) => {
  const parent = temporaryFolder({ [file]: '' })
  for (let nth = 0; nth < hosts; nth++) mkdirSync(join(parent, `host-${nth}`))
  writeFileSync(join(parent, 'cgroup.procs'), '')
  setCgroupWeight(parent)
  expect(readFileSync(join(parent, file), 'utf8')).toBe(weight)
})
