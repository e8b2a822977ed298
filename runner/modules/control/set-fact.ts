import { z } from 'zod'
import { bool } from '../kit/schema.js'
import { defineControl } from './control.js'

export const setFactModule = defineControl({
  name: 'set_fact',
  doc: {
    summary: 'Set variables for a host',
    examples: ['- set_fact:\n    k3s_url: https://<%= api_endpoint %>:6443'],
  },
  args: z
    .looseObject({
      cacheable: bool
        .optional()
        .describe('Accepted for compatibility: variables are never kept after the run.'),
    })
    .describe('Each argument is a variable'),
  sets: 'arguments',
  run({ cacheable: _, ...facts }) {
    return { facts, fields: { ansible_facts: facts } }
  },
})
