import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it.each([
  ['command: true -pS3cr3t', 'run true …'],
  ['command: { argv: [/bin/true, S3cr3t] }', 'run /bin/true …'],
  ['shell: "true S3cr3t"', 'run true …'],
  ['shell: PASSWORD=S3cr3t true', 'run a command'],
  ['shell: "(: S3cr3t)"', 'run a command'],
  ["command: 'true'", 'run true'],
])('the summary of %s shows only the program name, because it is logged', async (task, shown) => {
  const { events } = await play(`- hosts: web\n  gather_facts: false\n  tasks:\n    - ${task}\n`)
  const [finished] = events.filter((event) => event.type === 'host_finished')
  expect(finished?.result.items.map(({ summary }) => summary)).toEqual([[shown]])
})
