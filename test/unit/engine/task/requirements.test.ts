import { expect, it } from 'vitest'
import { applyOrPredict } from '../../../../runner/engine/task/module.js'

it("includes Ansible's wording for a missing service in `msg`, because playbooks match on it", async () => {
  const change = { summary: ['stop ntp.service'], requires: ['unit:ntp.service'], data: undefined }
  const failure = await applyOrPredict(
    {} as never,
    { args: {}, fields: {}, change },
    {} as never,
    undefined,
    [],
  ).catch((error) => error)
  expect(failure.message).toBe('the unit ntp.service does not exist')
  expect(failure.fields.msg).toBe(
    'the unit ntp.service does not exist (Could not find the requested service ntp: host)',
  )
})
