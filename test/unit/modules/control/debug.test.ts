import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it('prints its default message only if msg is absent', async () => {
  const { messages } = await play(
    '- { hosts: web, gather_facts: false, tasks: [debug: { msg: null }, debug: {}] }',
  )
  expect(messages).toEqual(['h1: null', 'h1: Hello world!'])
})
