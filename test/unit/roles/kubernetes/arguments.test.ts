import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it('accepts a template as the value of a required one-of argument', async () => {
  const playbook = '- hosts: web\n  vars: { own: /srv }\n  tasks:\n    - k8s: { src: "{{ own }}/a.yaml" }\n'
  expect(await play(playbook, { args: ['--syntax-check'] })).toMatchObject({ exitCode: 0, stderr: '' })
})
