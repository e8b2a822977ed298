import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it('if the `creates` path exists, script reports skipped and command reports ok, as in Ansible', async () => {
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
