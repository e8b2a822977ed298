import { expect, it } from 'vitest'
import { taskTitle } from '../../../../runner/report/format.js'
import { play } from '../../../support/playbook.js'

const playbook = `- hosts: all
  gather_facts: false
  vars: { release: v1 }
  tasks:
    - { name: "Install <%= release %>", debug: }
    - { name: "Greet <%= inventory_hostname %>", debug: }
    - { name: "Copy <%= item %>", debug: , loop: [a, b] }
    - { name: "Set <%= release %>", debug: , no_log: true }
    - include_tasks: more.yaml
    - include_tasks: "<%= 'mo' %>re.yaml"
    - { name: Do more, include_tasks: more.yaml }
    - include_role: { name: web }
    - include_vars: { file: vars.yaml }
    - debug:
`
const files = { 'more.yaml': '[]', 'vars.yaml': 'a: 1', 'roles/web/tasks/main.yaml': '[]' }

const titles = [
  'Install v1',
  'Greet …',
  'Copy …',
  'Set …',
  'include_tasks more.yaml',
  'include_tasks more.yaml',
  'Do more',
  'include_role web',
  'include_vars vars.yaml',
  'debug',
]

it('renders task titles, elides parts that vary or are secret, and names included files', async () => {
  const { events } = await play(playbook, { files, hosts: 2 })
  const shown = events.flatMap((event) => (event.type === 'task_started' ? [taskTitle(event.task)] : []))
  expect(shown).toEqual(titles)
})

it('shows host-specific parts of a title if there is only one host', async () => {
  const { events } = await play(playbook, { files })
  const shown = events.flatMap((event) => (event.type === 'task_started' ? [taskTitle(event.task)] : []))
  expect(shown[1]).toBe('Greet h1')
})
