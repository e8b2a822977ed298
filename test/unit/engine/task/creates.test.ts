import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it('a satisfied creates reports skipped for script and ok for command, as in Ansible', async () => {
  const ran = await play(
    `- hosts: web
  gather_facts: false
  tasks:
    - script: { cmd: run.sh, creates: / }
      register: left
    - command: { cmd: 'false', creates: / }
    - debug: { msg: <%= left.skipped %> }
`,
    { files: { 'run.sh': '#!/bin/sh\nexit 1\n' } },
  )
  expect(ran.messages).toEqual(['h1: true'])
  expect(ran.stats).toMatchObject({ h1: { ok: 2, skipped: 1, changed: 0 } })
})
